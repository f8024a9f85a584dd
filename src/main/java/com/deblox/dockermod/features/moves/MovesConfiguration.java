package com.deblox.dockermod.features.moves;

import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.Deploys;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.Projects;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

@Configuration(proxyBeanMethods = false)
@Import({ MovesController.class, MoveFilter.Services.class, Evacuation.class, Rebalancer.class, Moves.class,
		SourceFinder.class, LocalMoves.class, Move.Parts.class })
class MovesConfiguration {

	@Bean
	MoveFilter moveFilter(NodeName self, RoleRights rights, ObjectProvider<MoveFilter.Services> services) {
		return new MoveFilter(self, rights, SingletonSupplier.of(services::getObject));
	}

	@Bean
	MovePlanner movePlanner(DataHosts hosts, Placement placement, ProjectDirectory directory,
			PlacementProperties properties, Projects projects, ProjectCatalog files, Deploys deploys,
			SiteRoutes routes) {
		return new MovePlanner(hosts, placement, directory, projects, files, deploys, routes, properties::isShared);
	}

	@Bean
	MoveRecovery moveRecovery(LocalMoves moves, DaemonMonitor monitor) {
		MoveRecovery recovery = new MoveRecovery(moves);
		monitor.addListener(recovery);
		return recovery;
	}

}
