package com.deblox.dockermod.cluster.replication;

import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Hazelcast's own map as the last source of a node that starts. */
class HazelcastMapTests {

	@Test
	void removalsOfSeveralBatchesReachTheMap() throws InterruptedException {
		try (ShardHost a = new ShardHost("a", null)) {
			a.write(0, 2500, "old");
			await().until(() -> a.shared().size() == 2500);
			Item item = Item.of("a", "new");
			a.map.replace(Map.of("a/7", item), a.map.ownKeys());
			await().untilAsserted(() -> assertThat(new HashMap<>(a.shared())).isEqualTo(Map.of("a/7", item)));
		}
	}

	@Test
	void startWhenNoPeerSendsTheShardsReadsThemFromTheMap() throws InterruptedException {
		try (ShardHost a = new ShardHost("a", null)) {
			a.write(0, 1, "of a peer");
			await().until(() -> a.shared().containsKey("a/0"));
			// No shard has this entry, so no later offer of the peer can bring it.
			Item own = Item.of("b", "from before the restart");
			a.shared().set("b/0", own);
			a.deafen();
			try (ShardHost b = new ShardHost("b", a)) {
				assertThat(b.map.all()).isEqualTo(Map.of("a/0", Item.of("a", "of a peer"), "b/0", own));
			}
		}
	}

}
