package com.deblox.dockermod.cluster.membership;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.NodeName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class MembershipTests {

	private static TestNode a;

	private static TestNode b;

	@BeforeAll
	static void startMembers() {
		a = TestNode.start("a", null);
		b = TestNode.start("b", a);
	}

	@AfterAll
	static void stopMembers() {
		b.close();
		a.close();
	}

	@Test
	void getWhenNodeIsUpHasItsDescriptionOnEachNode() {
		await().until(() -> b.sees("a", NodeState.UP));
		assertThat(a.nodes.all()).extracting(Node::name).containsExactly(new NodeName("a"), new NodeName("b"));
		Node node = a.nodes.get("b");
		assertThat(node).isEqualTo(b.nodes.get("b"));
		assertThat(node.address()).isEqualTo("127.0.0.1:8080");
		assertThat(node.labels()).isEqualTo(Map.of("zone", "b"));
		assertThat(node.engine()).isNotNull().satisfies((engine) -> {
			assertThat(engine.cpus()).isEqualTo(4);
			assertThat(engine.memory()).isEqualTo(8192);
			assertThat(engine.version()).isEqualTo("28.1");
		});
		assertThat(node.registered()).isTrue();
		assertThat(node.draining()).isFalse();
	}

	@Slow
	@Test
	void stateWhenDaemonStopsAndStartsFollows() {
		b.daemon.isGone(true);
		await().until(() -> a.sees("b", NodeState.ENGINE_DOWN));
		assertThat(a.nodes.get("b").engine()).as("what it last said").isNotNull();
		b.daemon.isGone(false);
		await().until(() -> a.sees("b", NodeState.UP));
	}

	@Test
	void updateWhenRecordIsMissingWritesIt() {
		a.records.remove("b");
		await().until(() -> a.sees("b", NodeState.UP));
	}

	@Slow
	@Test
	void memberAddedWhenMirrorIsWrongRepairsItTwice() {
		NodeRecord right = Objects.requireNonNull(b.records.get("b"));
		NodeRecord wrong = right.lost(Instant.EPOCH);
		List<NodeRecord> repaired = new CopyOnWriteArrayList<>();
		a.membership.onRepaired(() -> {
			NodeRecord now = a.records.get("b");
			if (repaired.isEmpty()) {
				a.records.apply("b", wrong);
			}
			repaired.add(now);
		});
		a.records.apply("b", wrong);
		TestNode c = TestNode.start("c", a);
		await().until(() -> repaired.size() > 1);
		assertThat(repaired).containsOnly(right);
		c.close();
		await().until(() -> a.sees("c", NodeState.LOST) && b.sees("c", NodeState.LOST));
		a.pool.unregister("c");
		await().until(() -> b.nodes.find(new NodeName("c")) == null);
	}

	@Test
	void repairReadsOnlyTheCopiesThatDifferFromThoseOfTheFirstMember() {
		List<String> read = new CopyOnWriteArrayList<>();
		Map<String, MirroredMap<String>> copies = new HashMap<>();
		for (String name : List.of("right", "wrong")) {
			MirroredMap<String> first = new MirroredMap<>(a.hazelcast, name);
			first.put("key", "value");
			a.membership.maintain(first, (value) -> true);
		}
		// the digests of repairs that began earlier lack these maps
		List<String> digests = new CopyOnWriteArrayList<>();
		b.hazelcast.<String>getTopic("mirror-digests")
			.addMessageListener((message) -> digests.add(message.getMessageObject()));
		a.membership.repairSoon();
		await().until(() -> digests.stream().anyMatch((lines) -> lines.contains("wrong ")));
		for (String name : List.of("right", "wrong")) {
			MirroredMap<String> copy = new MirroredMap<>(b.hazelcast, name);
			copies.put(name, copy);
			b.membership.maintain(copy, (value) -> true, () -> read.add(name));
		}
		MirroredMap<String> wrong = Objects.requireNonNull(copies.get("wrong"));
		wrong.apply("key", "stale");
		a.membership.repairSoon();
		await().until(() -> "value".equals(wrong.get("key")));
		assertThat(read).containsOnly("wrong");
	}

	@Slow
	@Test
	void repairWhenItFailsIsTriedUntilItSucceeds() {
		AtomicInteger attempts = new AtomicInteger();
		a.membership.maintain(new MirroredMap<>(a.hazelcast, "locked"), (value) -> true, () -> {
			if (attempts.incrementAndGet() <= 3) {
				throw new IllegalStateException("a part of the map is locked");
			}
		});
		a.membership.repairSoon();
		await().until(() -> attempts.get() > 3);
	}

	@Test
	void restoreWhenMapIsLostWritesAllEntries() {
		a.pool.unregister("b");
		a.poolEntries.shared().evictAll();
		a.pool.restore();
		assertThat(a.poolEntries.shared().keySet()).contains("b");
		await().until(() -> !b.nodes.get("b").registered());
		b.pool.register("b");
		await().until(() -> a.nodes.get("b").registered());
	}

}
