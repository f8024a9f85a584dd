package com.deblox.dockermod.moves;

import com.deblox.dockermod.cluster.Nodes;
import com.deblox.dockermod.compose.Projects;
import com.deblox.dockermod.docker.DaemonMonitor;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.engine.RequestContext;
import com.deblox.dockermod.index.ContainerIndex;
import com.deblox.dockermod.index.ResourceIndex;
import com.deblox.dockermod.peer.Engines;
import com.deblox.dockermod.placement.Placement;
import com.deblox.dockermod.placement.PlacementProperties;
import com.deblox.dockermod.provisioning.ImageCopier;
import com.deblox.dockermod.provisioning.NetworkSupply;
import com.deblox.dockermod.routing.Cluster;
import com.deblox.dockermod.routing.PlaceClaims;
import com.deblox.dockermod.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/**
 * The beans of this package.
 */
@Configuration(proxyBeanMethods = false)
class MovesConfiguration {

	@Bean
	Hosts hostsOfMoves(Nodes nodes, Engines engines) {
		return new Hosts(nodes, engines::of);
	}

	@Bean
	MoveFilter moveFilter(NodeName self, RoleRights rights, ObjectProvider<MoveFilter.Services> services) {
		return new MoveFilter(self, rights, SingletonSupplier.of(services::getObject));
	}

	@Bean
	Planner movePlanner(Hosts hosts, Placement placement, ContainerIndex index, PlacementProperties properties) {
		return new Planner(hosts, placement, index, properties::isShared);
	}

	@Bean
	LocalMoves localMoves(Planner planner, ImageCopier images, NetworkSupply networks, PlaceClaims claims,
			Projects projects) {
		return new LocalMoves(new Move.Parts(planner.hosts(), images, networks, claims, projects), planner);
	}

	@Bean
	Workshop workshop(Hosts hosts, LocalMoves moves, DaemonMonitor monitor) {
		Workshop workshop = new Workshop(() -> hosts.self(RequestContext.ofNode()), moves::resume);
		monitor.addListener(workshop);
		return workshop;
	}

	@Bean
	MoveFilter.Services moveServices(Planner planner, LocalMoves moves, Workshop workshop, ResourceIndex resources) {
		return new MoveFilter.Services(moves, planner, resources, workshop);
	}

	@Bean
	Moves moves(Cluster cluster, RoleRights rights, ContainerIndex containers, ResourceIndex resources) {
		return new Moves(cluster, rights, new Sources(cluster, containers, resources));
	}

	@Bean
	Backups backups(Cluster cluster, RoleRights rights, ContainerIndex containers, ResourceIndex resources) {
		return new Backups(cluster, rights, new Sources(cluster, containers, resources));
	}

	@Bean
	Evacuation evacuation(Moves moves, Hosts hosts) {
		return new Evacuation(moves, hosts);
	}

	@Bean
	Rebalancing rebalancing(Evacuation evacuation, Hosts hosts, Placement placement, RoleRights rights) {
		return new Rebalancing(evacuation, hosts, placement, rights);
	}

}
