package com.deblox.dockermod.cluster.hazelcast;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterHeartbeatManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Slow
class SlowHeartbeatsTests {

	private final List<HazelcastInstance> members = new ArrayList<>(List.of(TestMembers.start("a", null)));

	@AfterEach
	void terminate() {
		this.members.forEach((member) -> member.getLifecycleService().terminate());
	}

	@Test
	void joinThatMakesTheClusterLargeReplacesTheTimerAndHeartbeatsGoOn() throws Exception {
		HazelcastInstance first = this.members.getFirst();
		first.getCluster().addMembershipListener(new SlowHeartbeats(IdleTimersTests.engine(first), 2, 2));
		assertThat(IdleTimersTests.timers(first)).contains(ClusterHeartbeatManager.class.getName())
			.doesNotContain("SlowHeartbeats");
		this.members.add(TestMembers.start("b", first));
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(IdleTimersTests.timers(first)).contains("SlowHeartbeats")
				.doesNotContain(ClusterHeartbeatManager.class.getName()));
		Object manager = IdleTimersTests.engine(first).getNode().getClusterService().getClusterHeartbeatManager();
		Set<Object> beats = new HashSet<>();
		await().atMost(Duration.ofSeconds(30)).until(() -> {
			beats.add(ReflectionTestUtils.getField(manager, "lastHeartbeat"));
			return beats.size() > 2;
		});
	}

}
