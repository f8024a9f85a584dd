package com.deblox.dockermod.cluster.membership;

import java.time.Clock;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.settings.ProgramVersion;
import com.deblox.dockermod.base.shutdown.Restart;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.discovery.ClusterProperties;
import com.deblox.dockermod.cluster.discovery.KnownMembers;
import com.deblox.dockermod.cluster.discovery.MemberNetwork;
import com.deblox.dockermod.cluster.discovery.MemberProperties;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spring.context.SpringManagedContext;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(NodeProperties.class)
@Import({ NodePool.class, LostNodes.class, HostNotices.class, StateWatch.class })
class MembershipConfiguration {

	@Bean
	HazelcastConfigCustomizer clusterSerializers() {
		return (config) -> {
			Capability.publish(config.getMemberAttributeConfig());
			config.addExecutorConfig(WriteBarrier.executor())
				.getSerializationConfig()
				.getCompactSerializationConfig()
				.addSerializer(new NodeRecord.Serializer())
				.addSerializer(new PoolEntry.Serializer())
				.addSerializer(new HostNotice.Serializer())
				.addSerializer(new MirrorUpdate.Serializer());
		};
	}

	@Bean
	TaskHandlers taskHandlers() {
		return new TaskHandlers();
	}

	@Bean
	@DependsOn("taskHandlers")
	HazelcastConfigCustomizer springAwareTasks(ApplicationContext context) {
		return (config) -> config.setManagedContext(new SpringManagedContext(context));
	}

	@Bean
	NodeName self(NodeProperties properties) {
		return properties.nodeName();
	}

	@Bean
	MirroredMap<NodeRecord> nodeRecords(HazelcastInstance hazelcast) {
		return new MirroredMap<>(hazelcast, "nodes");
	}

	@Bean
	MirroredMap<PoolEntry> poolEntries(HazelcastInstance hazelcast) {
		return new MirroredMap<>(hazelcast, "pool");
	}

	@Bean
	Nodes nodes(NodeName self, MirroredMap<NodeRecord> nodeRecords, MirroredMap<PoolEntry> poolEntries,
			ClusterProperties properties, Clock clock) {
		return new Nodes(self, nodeRecords, poolEntries, properties.lostNodeRetention(), clock);
	}

	@Bean(initMethod = "start")
	IdentityGuard identity(Nodes nodes, DaemonMonitor engine, StateFiles files, HostNotices notices, Clock clock) {
		return new IdentityGuard(nodes, engine, new HostFile(files.inState("host"), clock), notices);
	}

	@Bean
	NodeRecordPublisher nodeRecordPublisher(NodeName self, NodeProperties properties, DaemonMonitor engine,
			IdentityGuard identity, MirroredMap<NodeRecord> nodeRecords, LostNodes lostNodes,
			HazelcastInstance hazelcast) {
		return new NodeRecordPublisher(self, ProgramVersion.current(), properties.labels(), engine, identity,
				nodeRecords, lostNodes, hazelcast);
	}

	@Bean(initMethod = "start")
	Membership membership(HazelcastInstance hazelcast, Nodes nodes, NodeRecordPublisher publisher,
			MirroredMap<NodeRecord> nodeRecords, MirroredMap<PoolEntry> poolEntries, NodePool pool,
			DaemonMonitor engine, HostNotices notices) {
		Membership membership = new Membership(hazelcast, nodes, publisher, notices);
		membership.maintain(poolEntries, (entry) -> true, pool::restore);
		membership.maintain(nodeRecords, (node) -> !nodes.isForgotten(node));
		engine.addListener(membership);
		return membership;
	}

	@Bean
	SmartInitializingSingleton memberMemoryUpdates(Membership membership, KnownMembers known,
			HazelcastInstance hazelcast) {
		return () -> {
			membership.onMembers(known::note);
			hazelcast.getCluster().addMembershipListener(known);
		};
	}

	/** Without the address, the thread of {@link Membership} waits for other members. */
	@Bean(defaultCandidate = false)
	BackgroundTask addressChecks(NodeName self, HazelcastInstance hazelcast, MemberProperties members,
			HostNotices notices, Restart restart) {
		AddressWatch watch = new AddressWatch(self, MemberNetwork.boundAddress(hazelcast.getConfig()),
				members.networkInterface(), HostAddress::ofThisHost, notices, Restart.isSupervised() ? restart : null);
		return BackgroundTask.of("address-watch", watch::check).every(AddressWatch.INTERVAL).startIdle();
	}

	@Bean("clusterHealthIndicator")
	ClusterHealth clusterHealth(HazelcastInstance hazelcast, Nodes nodes, IdentityGuard identity, HostNotices notices) {
		return new ClusterHealth(hazelcast, nodes, identity, notices);
	}

	/**
	 * Not part of liveness and readiness: a node whose daemon is down still serves the
	 * other nodes' containers.
	 */
	@Bean
	HealthIndicator engineHealthIndicator(DaemonMonitor engine) {
		return () -> {
			Health.Builder health = engine.isUp() ? Health.up() : Health.down();
			DaemonInfo info = engine.info();
			if (info != null) {
				health.withDetail("version", info.version()).withDetail("id", info.id());
			}
			return health.withDetail("since", engine.since().toString()).build();
		};
	}

}
