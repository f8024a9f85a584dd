package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.routing.RoutingFixtures;
import com.deblox.dockermod.features.problems.ProblemFixtures;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link LostNodes} and {@link NodePool}.
 */
class LostNodesTests {

	private static final TestClock clock = new TestClock();

	private static TestNode node;

	@BeforeAll
	static void start() {
		node = TestNode.start("a", null, clock);
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@AfterEach
	void reset() {
		Set.copyOf(node.records.all().keySet())
			.stream()
			.filter((name) -> !name.equals("a"))
			.forEach(node.records::remove);
	}

	@Test
	void lostSinceWhenNodeIsKilledIsTheTimeOfItsEnd() {
		TestNode b = TestNode.start("b", node);
		Instant before = clock.instant();
		b.kill();
		await().until(() -> node.sees("b", NodeState.LOST));
		Node lost = node.nodes.get("b");
		assertThat(lost.isLost()).isTrue();
		assertThat(lost.since()).isEqualTo(before);
		await().untilAsserted(() -> assertThat(node.records.shared().get("b")).extracting(NodeRecord::lostSince)
			.as("all agree on it")
			.isEqualTo(before));
	}

	@Test
	void recordLossesWhenAnotherVersionWroteTheRecordWritesTheTime() {
		SerializationService service = ((HazelcastInstanceProxy) node.hazelcast).getSerializationService();
		GenericRecordBuilder newer = GenericRecordBuilder.compact("dockermod.node")
			.setString("name", "newer")
			.setString("member", UUID.randomUUID().toString())
			.setString("since", Instant.EPOCH.toString())
			.setArrayOfString("labels", new String[0])
			.setString("ofALaterVersion", "any");
		List.of("trackingInterval", "listTime", "diskFree", "diskTotal").forEach((field) -> newer.setInt64(field, 0));
		List.of("address", "lostSince", "engineId", "identity", "dockermodVersion", "trackedLast", "page", "diskUsage",
				"diskFullSince")
			.forEach((field) -> newer.setString(field, null));
		List.of("engineUp", "tracked", "leaving").forEach((field) -> newer.setBoolean(field, false));
		node.hazelcast.getMap("nodes").set("newer", service.toData(newer.build()));
		await().until(() -> node.sees("newer", NodeState.LOST));
		awaitLoss(new NodeName("newer"));
	}

	@Test
	void stateWhenNodeReturnsIsUp() {
		String name = addLostNode();
		assertThat(node.sees(name, NodeState.LOST)).isTrue();
		try (TestNode back = TestNode.start(name, node, clock)) {
			await().until(() -> node.sees(name, NodeState.UP) && back.sees(name, NodeState.UP));
		}
	}

	@Test
	void allWhenRetentionIsOverLeavesNodeOut() {
		NodeName name = new NodeName(addLostNode());
		node.pool.drain(name.value());
		awaitLoss(name);
		clock.goOn(TestNode.RETENTION);
		assertThat(node.nodes.all()).extracting(Node::name).as("not before its time").contains(name);
		clock.goOn(Duration.ofMillis(1));
		node.lostNodes.checkRetention();
		assertThat(node.nodes.all()).extracting(Node::name).doesNotContain(name);
		assertThat(node.nodes.isListed(name)).isFalse();
		assertThat(node.nodes.allKnown()).extracting(Node::name).contains(name);
		assertThat(ProblemFixtures.summaries(node)).contains(name + " is lost");
		assertThat(RoutingFixtures.engine(node, mock()).knownNodes()).extracting(Node::name).contains(name);
		assertThat(node.nodes.get(name).draining()).as("also when it is back").isTrue();
		assertThat(node.nodes.isForgotten(name)).as("nobody else may take the names of its volumes").isFalse();
	}

	@Test
	void checkRetentionWhenNodeWasUnregisteredBeforeForgetsIt() {
		NodeName name = new NodeName(addLostNode());
		node.pool.setRegistered(name, false);
		awaitLoss(name);
		awaitForgottenLater(name);
	}

	@Test
	void onForgottenWhenTheNodeIsGoneRunsTheListener() {
		NodeName name = new NodeName(addLostNode());
		List<Boolean> seen = new CopyOnWriteArrayList<>();
		node.nodes.onForgotten(() -> seen.add(node.nodes.isGone(name)));
		seen.clear();
		node.pool.drain(name.value());
		node.pool.forget(Objects.requireNonNull(node.records.get(name.value())));
		await().untilAsserted(() -> assertThat(seen).containsOnly(true));
	}

	@Test
	void checkRetentionWhenNodeHasAnotherNameNowForgetsTheOldOne() {
		awaitForgotten(addLostNodeWithEngineOfA(Objects.requireNonNull(node.records.get("a")).host() + ":1").name());
	}

	@Test
	void checkRetentionWhenAnotherHostHasTheDaemonForgetsLostOneLater() {
		NodeName name = addLostNodeWithEngineOfA("192.0.2.1:1").name();
		awaitLoss(name);
		node.lostNodes.checkRetention();
		assertThat(node.nodes.isForgotten(name)).as("it can be a clone that restarts").isFalse();
		awaitForgottenLater(name);
	}

	/** A node has a new member id after a merge, and writes a new record then. */
	@Test
	void checkRetentionWhenNodeReturnsAtThisMomentKeepsIt() throws Exception {
		NodeRecord self = Objects.requireNonNull(node.records.get("a"));
		NodeRecord lost = addLostNodeWithEngineOfA(self.host() + ":1");
		NodeName name = lost.name();
		NodeRecord back = new NodeRecord(name, self.member(), lost.address(), lost.labels(), true, lost.since(), null,
				new DaemonInfo("other", "", "", "", "", 0, 0, "", "", "", "", "", Map.of()), "", TrackingStatus.NONE,
				false, "", null, null);
		node.pool.forget(lost);
		node.records.put(name.value(), back);
		node.pool.forget(lost);
		// the events of the earlier writes can hide the new record for a moment
		await().untilAsserted(() -> assertThat(node.nodes.isForgotten(name)).isFalse());
		assertThat(node.records.shared().get(name.value())).isEqualTo(back);
	}

	@Test
	void checkRetentionWhileNodesReturnForgetsNone() throws Exception {
		NodeRecord self = Objects.requireNonNull(node.records.get("a"));
		NodeName name = new NodeName("returning");
		DaemonInfo engine = new DaemonInfo("of-returning", "", "", "", "", 0, 0, "", "", "", "", "", Map.of());
		Function<UUID, NodeRecord> record = (member) -> new NodeRecord(name, member, "127.0.0.1:1", Map.of(), true,
				self.since(), null, engine, "", TrackingStatus.NONE, false, "", null, null);
		AtomicBoolean end = new AtomicBoolean();
		Thread check = Thread.ofPlatform().start(() -> {
			while (!end.get()) {
				node.lostNodes.checkRetention();
			}
		});
		for (int i = 0; i < 20_000 && node.poolEntries.get(name.value()) == null; i++) {
			node.records.apply(name.value(), record.apply(UUID.randomUUID()));
			node.records.apply(name.value(), record.apply(self.member()));
		}
		end.set(true);
		check.join();
		assertThat(node.poolEntries.get(name.value())).as("a mark of a forgotten node").isNull();
	}

	/** Writes the record once, because the event of an earlier write could replace it. */
	private static NodeRecord addLostNodeWithEngineOfA(String address) {
		NodeRecord self = Objects.requireNonNull(node.records.get("a"));
		NodeRecord lost = new NodeRecord(new NodeName("missed-" + UUID.randomUUID()), UUID.randomUUID(), address,
				Map.of(), true, Instant.EPOCH, null, self.engine(), "", TrackingStatus.NONE, false, "", null, null);
		node.records.put(lost.name().value(), lost);
		return lost;
	}

	/** The event of an earlier write can hide the time of the loss for a moment. */
	private static void awaitForgotten(NodeName name) {
		await().until(() -> {
			node.lostNodes.checkRetention();
			return node.nodes.isForgotten(name);
		});
	}

	/** A loss whose time was hidden gets a new time, so the clock keeps going. */
	private static void awaitForgottenLater(NodeName name) {
		await().until(() -> {
			clock.goOn(TestNode.RETENTION.plusMillis(1));
			node.lostNodes.checkRetention();
			return node.nodes.isForgotten(name);
		});
	}

	private static void awaitLoss(NodeName name) {
		node.lostNodes.recordLosses();
		await().untilAsserted(
				() -> assertThat(node.records.get(name.value())).extracting(NodeRecord::lostSince).isNotNull());
	}

	@Test
	void unregisterWhenNodeIsLostForgetsIt() {
		String name = addLostNode();
		node.pool.unregister(name);
		assertThat(node.nodes.find(new NodeName(name))).isNull();
		assertThat(node.nodes.isForgotten(new NodeName(name))).isTrue();
	}

	@Test
	void checkRetentionWhenRecordOfForgottenNodeReturnsRemovesIt() {
		String name = addLostNode();
		NodeRecord trace = Objects.requireNonNull(node.records.get(name));
		node.pool.unregister(name);
		node.records.put(name, trace);
		assertThat(node.nodes.find(new NodeName(name))).isNull();
		assertThat(node.nodes.isForgotten(new NodeName(name))).isTrue();
		node.lostNodes.recordLosses();
		node.lostNodes.checkRetention();
		await().untilAsserted(() -> assertThat(node.records.shared().keySet()).doesNotContain(name));
		try (TestNode back = TestNode.start(name, node, clock)) {
			assertThat(back.nodes.isForgotten(new NodeName(name))).as("the node has a new member id").isFalse();
			await().untilAsserted(
					() -> assertThat(node.poolEntries.get(name)).isNotNull().extracting(PoolEntry::forgotten).isNull());
		}
	}

	@Test
	void unregisterWhenNodeIsUpRemovesItFromThePool() {
		node.pool.unregister("a");
		// the event of an older entry can arrive after each change
		await().until(() -> !node.nodes.get("a").registered());
		node.pool.register("a");
		await().until(() -> node.nodes.get("a").registered());
		assertThat(node.nodes.isForgotten(new NodeName("a"))).isFalse();
	}

	@Test
	void registerWhenNodeIsUnknownListsNodes() {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> node.pool.register("c/d"))
			.withMessageStartingWith("No such node: c/d. The nodes are: a")
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.NOT_FOUND);
	}

	@Test
	void getWhenNameIsTooLongShortensIt() {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> node.nodes.get("y".repeat(129)))
			.withMessageStartingWith("No such node: " + "y".repeat(60) + "…. The nodes are: a");
	}

	@Test
	void drainWhenNodeIsRegisteredKeepsItRegistered() {
		node.pool.drain("a");
		await().until(() -> node.nodes.get("a").draining() && node.nodes.get("a").registered());
		node.pool.undrain("a");
		await().until(() -> !node.nodes.get("a").draining());
	}

	@Test
	void setDrainingWhenClockIsBehindWritesNewerEntry() {
		NodeName name = new NodeName("ahead");
		Instant tomorrow = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.MILLIS);
		node.poolEntries.put(name.value(), new PoolEntry(true, true, null, tomorrow));
		node.pool.setDraining(name, false);
		node.pool.setRegistered(name, false);
		PoolEntry newest = new PoolEntry(false, false, null, tomorrow.plusMillis(2));
		await().untilAsserted(() -> assertThat(node.poolEntries.get(name.value())).isEqualTo(newest));
	}

	@Test
	void restoreWhenEntriesAreMissingOrOlderWritesThem() {
		String name = addLostNode();
		node.pool.unregister("a");
		PoolEntry entry = Objects.requireNonNull(node.poolEntries.get("a"));
		node.records.shared().evictAll();
		node.membership.repairSoon();
		await().untilAsserted(() -> assertThat(node.records.shared().keySet()).contains(name, "a"));
		changeShared("a", PoolEntry.DEFAULT);
		await().untilAsserted(() -> {
			node.poolEntries.apply("a", entry);
			node.pool.restore();
			assertThat(node.poolEntries.shared().get("a")).isEqualTo(entry);
		});
		PoolEntry newer = new PoolEntry(true, true, null, entry.changed().plusMillis(1));
		changeShared("a", newer);
		node.poolEntries.apply("a", entry);
		node.pool.restore();
		assertThat(node.poolEntries.shared().get("a")).isEqualTo(newer);
	}

	/** Changes the shared map, and waits until the copy has the change. */
	private static void changeShared(String name, PoolEntry entry) {
		node.poolEntries.shared().set(name, entry);
		await().until(() -> entry.equals(node.poolEntries.get(name)));
	}

	/** Each call adds a node with a new name. */
	private static String addLostNode() {
		String name = "missed-" + UUID.randomUUID();
		node.records.put(name, new NodeRecord(new NodeName(name), UUID.randomUUID(), "127.0.0.1:1", Map.of(), true,
				Instant.EPOCH, null, null, "", TrackingStatus.NONE, false, "", null, null));
		return name;
	}

}
