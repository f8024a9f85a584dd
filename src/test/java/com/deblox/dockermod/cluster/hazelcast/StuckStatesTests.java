package com.deblox.dockermod.cluster.hazelcast;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class StuckStatesTests {

	private final HazelcastInstance oldest = TestMembers.start("a", null, TestFaults::onlyForcedChanges);

	private final HazelcastInstance survivor = TestMembers.start("b", this.oldest, TestFaults::onlyForcedChanges);

	private final StuckStates states = new StuckStates(this.survivor);

	@BeforeEach
	void assignPartitions() {
		this.oldest.getMap("names").set("first", "");
		await().until(this.oldest.getPartitionService()::isClusterSafe);
	}

	@AfterEach
	void stop() {
		this.survivor.getLifecycleService().terminate();
		this.oldest.getLifecycleService().terminate();
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void checkWhenPromotionNeverEndedLetsWritesFinish(boolean hasLockedPartitions) {
		TestFaults.takePromotionPermit(this.survivor);
		InternalPartitionServiceImpl partitions = TestFaults.partitions(this.survivor);
		if (hasLockedPartitions) {
			IntStream.range(0, partitions.getPartitionCount())
				.forEach(partitions.getPartitionStateManager()::trySetMigratingFlag);
		}
		this.oldest.getLifecycleService().terminate();
		await().until(() -> this.survivor.getCluster().getMembers().size() == 1);
		CompletableFuture<Void> writes = CompletableFuture.runAsync(
				() -> IntStream.range(0, 100).forEach((key) -> this.survivor.getMap("names").set(key, "")),
				Thread::startVirtualThread);
		await().until(() -> {
			this.states.check();
			return writes.isDone();
		});
		assertThat(writes).isCompleted();
	}

	@Test
	void checkWhenPromotionIsRecentLeavesItsPermit() {
		TestFaults.takePromotionPermit(this.survivor);
		IntStream.range(1, StuckStates.CHECKS).forEach((check) -> this.states.check());
		assertThat(TestFaults.partitions(this.survivor).getMigrationManager().acquirePromotionPermit()).isFalse();
	}

	@Test
	void checkWhenMemberMissedTheOrderToMergeThawsIt() {
		await().ignoreExceptions()
			.untilAsserted(() -> this.oldest.getCluster().changeClusterState(ClusterState.FROZEN));
		this.oldest.getLifecycleService().terminate();
		await().until(() -> this.survivor.getCluster().getMembers().size() == 1);
		IntStream.range(1, StuckStates.CHECKS).forEach((check) -> this.states.check());
		assertThat(this.survivor.getCluster().getClusterState()).isNotEqualTo(ClusterState.ACTIVE);
		await().ignoreExceptions().until(() -> {
			this.states.check();
			return this.survivor.getCluster().getClusterState() == ClusterState.ACTIVE;
		});
	}

}
