package com.deblox.dockermod.cluster.hazelcast;

import java.util.UUID;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class LocalMemberTests {

	private final HazelcastInstance oldest = TestMembers.start("a", null, TestFaults::onlyForcedChanges);

	private final HazelcastInstance other = TestMembers.start("b", this.oldest, TestFaults::onlyForcedChanges);

	private final LocalMember member = new LocalMember(this.other);

	@AfterEach
	void stop() {
		this.other.getLifecycleService().terminate();
		this.oldest.getLifecycleService().terminate();
	}

	@Slow
	@Test
	void trustedLacksASuspectedMember() {
		HazelcastInstance third = TestMembers.start("c", this.oldest, TestFaults::onlyForcedChanges);
		try {
			await().until(() -> this.member.trusted().size() == 3);
			ClusterServiceImpl cluster = LocalMember.nodeOf(this.other).getClusterService();
			Member suspect = cluster.getMember(third.getCluster().getLocalMember().getUuid());
			// its next heartbeat ends the suspicion
			await().until(() -> {
				cluster.suspectMember(suspect, "the test", false);
				return !this.member.trusted().contains(suspect) && cluster.getMembers().contains(suspect);
			});
		}
		finally {
			third.getLifecycleService().terminate();
		}
	}

	@Test
	void moveToWhenMemberHasMergedSinceTheDecisionStays() {
		UUID id = this.other.getCluster().getLocalMember().getUuid();
		this.member.moveTo(this.oldest.getCluster().getLocalMember().getAddress(), UUID.randomUUID());
		assertThat(this.other.getCluster().getLocalMember().getUuid()).isEqualTo(id);
	}

}
