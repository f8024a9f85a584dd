package com.deblox.dockermod.features.moves;

import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.Engines;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.Deploys;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.provisioning.ImageCopier;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.features.compose.ProjectBackups;
import com.deblox.dockermod.features.compose.Projects;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

@Configuration(proxyBeanMethods = false)
@Import({ MovesController.class, MoveFilter.Services.class, Evacuation.class, Rebalancer.class })
class MovesConfiguration {

	@Bean
	MoveHosts hostsOfMoves(Nodes nodes, Engines engines) {
		return new MoveHosts(nodes, engines::of);
	}

	@Bean
	MoveFilter moveFilter(NodeName self, RoleRights rights, ObjectProvider<MoveFilter.Services> services) {
		return new MoveFilter(self, rights, SingletonSupplier.of(services::getObject));
	}

	@Bean
	MovePlanner movePlanner(MoveHosts hosts, Placement placement, ContainerIndex index, PlacementProperties properties,
			Projects projects, ProjectBackups files, Deploys deploys) {
		return new MovePlanner(hosts, placement, index, projects, files, deploys, properties::isShared);
	}

	@Bean
	LocalMoves localMoves(MovePlanner planner, ImageCopier images, NetworkSupply networks, PlaceClaims claims,
			Projects projects, Lifecycle lifecycle) {
		return new LocalMoves(new Move.Parts(planner.hosts(), images, networks, claims, projects, lifecycle), planner);
	}

	@Bean
	MoveRecovery moveRecovery(MoveHosts hosts, LocalMoves moves, DaemonMonitor monitor) {
		MoveRecovery recovery = new MoveRecovery(() -> moves.resume(hosts.self(RequestContext.ofNode())));
		monitor.addListener(recovery);
		return recovery;
	}

	/**
	 * Creates this bean after the recovery, because it starts containers, and each start
	 * waits for the recovery.
	 */
	@Bean
	@DependsOn("moveRecovery")
	ToolContainers toolContainers(MoveHosts hosts, DaemonMonitor monitor) {
		ToolContainers toolContainers = new ToolContainers(() -> hosts.self(RequestContext.ofNode()));
		monitor.addListener(toolContainers);
		return toolContainers;
	}

	@Bean
	Moves moves(Cluster cluster, RoleRights rights, ContainerIndex containers, ResourceIndex resources) {
		return new Moves(cluster, rights, new SourceFinder(cluster, containers, resources));
	}

}
