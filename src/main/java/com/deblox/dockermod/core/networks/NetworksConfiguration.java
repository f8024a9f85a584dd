package com.deblox.dockermod.core.networks;

import java.nio.file.Path;

import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Membership;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.hazelcast.core.HazelcastInstance;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ NetworksProperties.class, OverlayProperties.class })
@Import(SubnetFilter.class)
class NetworksConfiguration {

	@Bean
	NetworkIdFilter networkIds(DockerEngine daemon, NodeName self) {
		return new NetworkIdFilter(daemon, self);
	}

	@Bean
	ChosenAddresses chosenAddresses(DockerEngine daemon) {
		return new ChosenAddresses(daemon);
	}

	@Bean
	FreeSubnets freeSubnets(DockerEngine daemon, NetworksProperties properties, OverlayProperties overlays) {
		return new FreeSubnets(daemon, properties.ranges(), overlays.ranges(), Path.of("/proc/net/route"));
	}

	@Bean
	NetworkGuardFilter networkGuard(Nodes nodes) {
		return new NetworkGuardFilter(nodes.self(), nodes::all);
	}

	@Bean
	TakenPorts takenPorts(Environment environment) {
		return TakenPorts.of(environment);
	}

	@Bean
	BrokenPaths brokenPaths(HazelcastInstance hazelcast, Membership membership, Nodes nodes) {
		MirroredMap<String> shared = new MirroredMap<>(hazelcast, "broken-paths");
		// each node writes its own entry again
		membership.maintain(shared, (report) -> false);
		return new BrokenPaths(shared, nodes);
	}

}
