package com.deblox.dockermod.cluster.rejoin;

import java.time.Duration;

import com.deblox.dockermod.base.shutdown.Restart;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.cluster.hazelcast.LocalMember;
import com.deblox.dockermod.cluster.hazelcast.StuckStates;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.PeerStreams;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.core.HazelcastInstance;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class RejoinConfiguration {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	@Bean
	LocalMember localMember(HazelcastInstance hazelcast) {
		return new LocalMember(hazelcast);
	}

	@Bean
	MemberViews memberViews(HazelcastInstance hazelcast, LocalMember member, PeerStreams streams) {
		Cluster cluster = hazelcast.getCluster();
		return new MemberViews(() -> MemberView.of(cluster, member), streams);
	}

	@Bean
	RejoinWatch rejoinWatch(LocalMember member, MemberViews views, Nodes nodes, HostNotices notices, Restart restart) {
		return new RejoinWatch(member, views, nodes, notices, restart::request, new TaskClock());
	}

	@Bean(defaultCandidate = false)
	BackgroundTask rejoinChecks(RejoinWatch watch) {
		return BackgroundTask.of("rejoin", watch::check).every(INTERVAL).onPlatformThread().startIdle();
	}

	/** A thaw can block, so it must not share the thread of the last resort. */
	@Bean(defaultCandidate = false)
	BackgroundTask stuckStateChecks(HazelcastInstance hazelcast) {
		return BackgroundTask.of("stuck-states", new StuckStates(hazelcast)::check).every(INTERVAL).startIdle();
	}

}
