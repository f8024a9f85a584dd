package com.deblox.dockermod.core.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link EventsLifecycle} with two nodes.
 */
class EventsLifecycleTests {

	private static EventsNode a;

	private static EventsNode b;

	@BeforeAll
	static void start() {
		a = EventsNode.start("a", null);
		b = EventsNode.start("b", a);
		await().until(() -> a.recorded.texts().contains("a node-joined") || !a.recorded.texts().isEmpty());
	}

	@AfterAll
	static void stop() {
		b.close();
		a.close();
	}

	@BeforeEach
	void clear() {
		a.starts("mark");
		b.starts("mark");
		for (EventsNode node : List.of(a, b)) {
			await().until(() -> node.recorded.texts().contains("a container-started mark")
					&& node.recorded.texts().contains("b container-started mark"));
			node.recorded.events.clear();
		}
	}

	@Test
	void arrivalHasOneIdOnAllNodesAndReachesOnlyItsOwner() {
		for (EventsNode node : List.of(a, b)) {
			node.lifecycle.relocated(new RelocatedContainer("0123456789abcdef".repeat(4), "web", new NodeName("node1"),
					"busybox", Map.of(), "alice",
					new Relocation("node2", "node1", 1_795_835_100_000L, "node2 was lost", false)));
			await().until(() -> node.recorded.texts().contains("node1 container-rescheduled web"));
		}
		ClusterEvent event = arrival(a);
		assertThat(event.json()).isEqualTo(arrival(b).json())
			.contains("\"from\":\"node2\",\"reason\":\"node2 was lost\"");
		assertThat(event.data().isVisibleTo(new Caller("alice", Caller.Role.USER, Set.of()))).isTrue();
		assertThat(event.data().isVisibleTo(new Caller("bob", Caller.Role.USER, Set.of()))).isFalse();
	}

	private static ClusterEvent arrival(EventsNode node) {
		return node.recorded.events.stream()
			.filter((event) -> event.kind() == EventKind.CONTAINER_RESCHEDULED)
			.findFirst()
			.orElseThrow();
	}

	@Test
	void publishSendsEventsToAllNodesOnceAndInOrder() {
		List<String> ofA = new ArrayList<>();
		List<String> ofB = new ArrayList<>();
		for (int i = 0; i < 200; i++) {
			a.starts("x" + i);
			b.starts("y" + i);
			ofA.add("a container-started x" + i);
			ofB.add("b container-started y" + i);
		}
		for (EventsNode node : List.of(a, b)) {
			await().until(() -> node.recorded.events.size() >= 400);
			assertThat(node.recorded.texts()).filteredOn((word) -> word.startsWith("a ")).isEqualTo(ofA);
			assertThat(node.recorded.texts()).filteredOn((word) -> word.startsWith("b ")).isEqualTo(ofB);
		}
		assertThat(a.recorded.events).extracting(ClusterEvent::id)
			.containsExactlyInAnyOrderElementsOf(b.recorded.events.stream().map(ClusterEvent::id).toList());
	}

	@Test
	void publishAfterGapReportsItOnceOnAllNodes() {
		a.daemon.missed();
		a.starts("after");
		a.starts("later");
		for (EventsNode node : List.of(a, b)) {
			await().untilAsserted(() -> assertThat(node.recorded.texts()).containsExactly("?a container-started after",
					"a container-started later"));
		}
	}

	@Test
	void publishWhenContainerDiesSendsItsDetails() {
		a.daemon.event(Events.ofDaemon("die", "web", Map.of("exitCode", "137", "tier", "front")));
		await().until(() -> !b.recorded.events.isEmpty());
		ClusterEvent died = b.recorded.events.getFirst();
		assertThat(died.json()).isEqualTo("{\"id\":\"" + died.id()
				+ "\",\"event\":\"container-died\",\"dockerInstance\":\"a\",\"time\":\"2026-01-02T03:04:05.123456789Z\","
				+ "\"containerId\":\"" + Events.id("web")
				+ "\",\"name\":\"web\",\"image\":\"busybox\",\"labels\":{\"tier\":\"front\"},\"exitCode\":137}");
	}

	@Test
	void publishWhenHealthChangesSendsIt() {
		a.daemon.event(Events.ofDaemon("health_status: unhealthy", "web", Map.of()));
		await().until(() -> !b.recorded.events.isEmpty());
		ClusterEvent event = b.recorded.events.getFirst();
		assertThat(event.kind()).isEqualTo(EventKind.CONTAINER_HEALTH);
		assertThat(event.json()).contains("\"event\":\"container-health\"", "\"name\":\"web\"",
				"\"health\":\"unhealthy\"");
	}

	@Test
	void publishWhenDaemonStopsAndStartsSendsBoth() {
		b.daemon.engineDown("it was killed");
		b.daemon.engineUp(java.util.Objects.requireNonNull(b.node.nodes.get("b").engine()));
		await().untilAsserted(() -> assertThat(a.recorded.texts()).containsExactly("b engine-down", "b engine-up"));
	}

	@Test
	void unregisterSendsOneEventOnEachNode() {
		a.node.pool.unregister("b");
		for (EventsNode node : List.of(a, b)) {
			await().untilAsserted(() -> assertThat(node.recorded.texts()).containsExactly("b node-unregistered"));
		}
		b.node.pool.register("b");
		for (EventsNode node : List.of(a, b)) {
			await().untilAsserted(() -> assertThat(node.recorded.texts()).containsExactly("b node-unregistered",
					"b node-registered"));
		}
	}

	@Test
	void receiveWhenKindIsUnknownIgnoresItWithoutGap() {
		GenericRecord unknown = GenericRecordBuilder.compact("dockermod.event")
			.setString("node", "z")
			.setInt64("epoch", 1)
			.setInt64("number", 1)
			.setBoolean("missed", false)
			.setString("kind", "container-exploded")
			.build();
		b.node.hazelcast.<Object>getTopic("events").publish(unknown);
		b.node.hazelcast.<Object>getTopic("events").publish(Events.message(new NodeName("z"), 1, 2));
		await().untilAsserted(() -> assertThat(a.recorded.texts()).containsExactly("z container-started z-2"));
	}

	@Slow
	@Test
	void receiveWhenNodeWasKilledAndReturnsContinues() {
		try (EventsNode c = EventsNode.start("c", a)) {
			c.starts("first");
			await().untilAsserted(
					() -> assertThat(a.recorded.texts()).containsExactly("c node-joined", "c container-started first"));
		}
		await().until(() -> a.recorded.texts().contains("c node-lost"));
		try (EventsNode c = EventsNode.start("c", a)) {
			c.starts("second");
			await().untilAsserted(() -> assertThat(a.recorded.texts()).endsWith("c node-lost", "?c node-back",
					"c container-started second"));
			assertThat(c.recorded.texts()).doesNotContain("c node-lost");
		}
		await().until(() -> a.recorded.texts().getLast().equals("c node-lost"));
		a.node.pool.unregister("c");
		await().untilAsserted(() -> {
			assertThat(a.recorded.texts()).endsWith("?c node-unregistered");
			// or b reports it during the next test
			assertThat(b.node.nodes.find(new NodeName("c"))).isNull();
		});
		assertThat(a.node.nodes.find(new NodeName("c"))).isNull();
	}

}
