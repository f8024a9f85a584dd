package com.deblox.dockermod.core.routing;

import java.nio.file.Files;
import java.nio.file.Path;

import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.Engines;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.hazelcast.core.HazelcastInstance;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RoutingProperties.class)
@Import({ OperationDeadlines.class, NodeAdministration.class, ContainerSearch.class, Resolver.class,
		AccessCheck.class })
class RoutingConfiguration {

	@Bean
	HazelcastConfigCustomizer nameClaimSerializer() {
		return (config) -> config.getSerializationConfig()
			.getCompactSerializationConfig()
			.addSerializer(new Claim.Serializer());
	}

	@Bean
	FanOut fanOut(Engines engines) {
		return new FanOut(engines);
	}

	@Bean
	NameClaims nameClaims(HazelcastInstance hazelcast, ContainerIndex index, Nodes nodes, FanOut fanOut,
			OperationDeadlines deadlines) {
		return new NameClaims(hazelcast.getMap("names"), index, nodes, fanOut, deadlines);
	}

	@Bean
	PlaceClaims placeClaims(HazelcastInstance hazelcast, Nodes nodes) {
		return new PlaceClaims(hazelcast.getMap("names"), nodes);
	}

	@Bean
	NetworkUse networkUse(HazelcastInstance hazelcast, ContainerIndex containers, ResourceIndex resources,
			Nodes nodes) {
		return new SharedNetworkUse(hazelcast.getMap("names"), containers, resources, nodes::isListed, (name) -> {
			Node node = nodes.find(name);
			return node != null && node.state() == NodeState.UP;
		});
	}

	/** Prefers the cache folder, because {@code /tmp} is often in memory. */
	@Bean
	ListFanOut listFanOut(FanOut fanOut, ContainerIndex index, StateFiles files, DeadlineWatch watch) {
		Path cache = files.inCache("lists").path();
		Path folder = (cache != null) ? cache.toAbsolutePath().getParent() : null;
		return new ListFanOut(fanOut, index::estimate,
				(folder != null && Files.isWritable(folder)) ? folder : Path.of(System.getProperty("java.io.tmpdir")),
				watch);
	}

	@Bean
	ClusterEngine clusterEngine(AccessCheck accessCheck, Nodes nodes, Engines engines, Resolver resolver,
			NameClaims names, ListFanOut lists, OperationDeadlines deadlines) {
		return new ClusterEngine(accessCheck, nodes, engines, resolver, names,
				new ExecLocator(nodes, lists.fanOut(), deadlines), lists);
	}

}
