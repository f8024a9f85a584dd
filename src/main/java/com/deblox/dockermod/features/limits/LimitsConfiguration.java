package com.deblox.dockermod.features.limits;

import java.time.Clock;
import java.util.Map;

import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ContainerOwners;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.cluster.replication.ShardedMaps;
import com.deblox.dockermod.core.index.ContainerIndex;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LimitsProperties.class)
@Import({ LimitsController.class, LimitsCheck.class, SavedLimits.class })
class LimitsConfiguration {

	@Bean
	Limits limits(LimitsProperties properties) {
		return properties.toLimits();
	}

	@Bean
	HazelcastConfigCustomizer usageOnTheWire(Limits limits) {
		return (config) -> {
			config.getMemberAttributeConfig().setAttribute(ClusterUsage.ATTRIBUTE, limits.digest());
			config.getSerializationConfig().getCompactSerializationConfig().addSerializer(new ResourceUse.Serializer());
		};
	}

	@Bean
	ShardedMap<ResourceUse> uses(ShardedMaps maps) {
		return maps.open("usage", ResourceUse::node);
	}

	@Bean
	ClusterUsage clusterUsage(Limits limits, ShardedMap<ResourceUse> uses, Nodes nodes, Clock clock,
			ContainerIndex index) {
		return new ClusterUsage(limits, uses.all(), nodes::all, clock,
				(use) -> index.isSuperseded(use.node(), use.id()));
	}

	@Bean
	DaemonUsageReader daemonUsageReader(DockerEngine daemon, NodeName self, ContainerOwners owners) {
		return new DaemonUsageReader(daemon, self, owners);
	}

	/** Without limits, the node asks its daemon nothing. */
	@Bean
	HostUsage hostUsage(Limits limits, DaemonUsageReader daemon, ShardedMap<ResourceUse> uses,
			DaemonSubscription events, IdentityGuard identity) {
		HostUsage usage = new HostUsage(limits, daemon, uses);
		if (limits.countsAnybody()) {
			events.addListener(usage);
			identity.onServingAgain(usage::readAll);
			usage.readAll();
		}
		else {
			uses.replace(Map.of(), uses.ownKeys());
		}
		return usage;
	}

	@Bean
	LimitsFilter limitsFilter(NodeName self, Limits limits, ClusterUsage usage, HostUsage host,
			DaemonUsageReader daemon, ContainerOwners owners) {
		return new LimitsFilter(self, limits, usage, new LimitAdmission(usage, host), daemon, owners);
	}

}
