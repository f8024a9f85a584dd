package com.deblox.dockermod.cluster.replication;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestTasks;
import com.deblox.dockermod.cluster.membership.WriteBarrier;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * That a node which knows only Hazelcast's map works with the others. Such a node has a
 * {@link MirroredMap} for each of these maps.
 */
class OlderNodesTests {

	private static final Item OF_A = Item.of("a", "new");

	private static final Item OF_OLD = Item.of("old", "old");

	@Test
	void olderNodeAndNewOnesSeeEachOtherUntilItIsUpgraded() throws InterruptedException {
		try (ShardHost a = new ShardHost("a", null)) {
			a.write(0, 1, "new");
			HazelcastInstance member = TestMembers.start("old", a.node.hazelcast, (config) -> {
				ShardHost.configure(config, new Item.Serializer());
				config.getMemberAttributeConfig().getAttributes().remove("dockermod.batches");
				config.getMemberAttributeConfig().getAttributes().remove("dockermod.capabilities");
			});
			try {
				MirroredMap<Item> old = new MirroredMap<>(member, ShardHost.MAP);
				old.putAll(Map.of("old/0", OF_OLD, "old/1", OF_OLD));
				try (ShardHost b = new ShardHost("b", a)) {
					exchange(a, b, old, new WriteBarrier(member, TestTasks.handlers(member), old));
					member.getLifecycleService().terminate();
					upgrade(a, b);
				}
			}
			finally {
				member.getLifecycleService().terminate();
			}
		}
	}

	private static void exchange(ShardHost a, ShardHost b, MirroredMap<Item> old, WriteBarrier barrier) {
		List<Map<String, Item>> copies = List.of(a.map.all(), b.map.all(), old.all());
		allAre(copies, Map.of("a/0", OF_A, "old/0", OF_OLD, "old/1", OF_OLD));

		old.remove("old/0");
		old.put("old/2", OF_OLD);
		barrier.written(Set.of("old/0", "old/2"));
		barrier.await();
		a.write(1, 2, "new");
		a.remove(0);
		a.map.awaitPeers();
		allAre(copies, Map.of("a/1", OF_A, "old/1", OF_OLD, "old/2", OF_OLD));

		List<String> edited = new CopyOnWriteArrayList<>();
		a.map.onEdited(edited::add);
		old.put("a/1", Item.of("a", "guessed"));
		old.put("a/2", OF_A);
		b.map.put("old/3", OF_OLD);
		b.map.remove("old/1");
		await().untilAsserted(() -> assertThat(old.all().keySet()).containsOnly("a/1", "a/2", "old/2", "old/3"));
		allAre(copies, Map.of("a/1", OF_A, "a/2", OF_A, "old/2", OF_OLD, "old/3", OF_OLD));
		assertThat(edited).containsOnly("a/1", "a/2");
	}

	private static void upgrade(ShardHost a, ShardHost b) throws InterruptedException {
		await().until(() -> a.node.hazelcast.getCluster().getMembers().size() == 2);
		try (ShardHost upgraded = new ShardHost("old", a)) {
			assertThat(upgraded.own).containsOnlyKeys("old/2", "old/3");
			upgraded.remove(2);
			allAre(List.of(a.map.all(), b.map.all(), upgraded.map.all()),
					Map.of("a/1", OF_A, "a/2", OF_A, "old/3", OF_OLD));
		}
	}

	private static void allAre(List<Map<String, Item>> copies, Map<String, Item> expected) {
		await().untilAsserted(() -> assertThat(copies).allSatisfy((copy) -> assertThat(copy).isEqualTo(expected)));
	}

}
