package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.membership.TrackingStatus;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.health.contributor.Status;
import tools.jackson.databind.json.JsonMapper;

import static com.deblox.dockermod.core.index.IndexFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests that the shared map follows the daemon, and that only differences are written.
 */
class ContainerTrackerTests {

	private static final String A = "{\"Id\":\"a\",\"Names\":[\"/web\"],\"State\":\"running\"}";

	private static final String B = "{\"Id\":\"b\",\"Names\":[\"/db\"],\"State\":\"exited\"}";

	private static TestNode node;

	private final TestClock clock = new TestClock();

	private ShardedMap<ContainerEntry> map;

	private ContainerTracker tracker;

	private final List<String> written = new ArrayList<>();

	@BeforeAll
	static void startMember() {
		node = TestNode.start("node1", null, IndexFixtures.onTheWire());
	}

	@AfterAll
	static void stopMember() {
		node.close();
	}

	@BeforeEach
	void reset() {
		this.map = IndexFixtures.containers("node1");
		this.tracker = new ContainerTracker(new NodeName("node1"), node.engine, node.identity, this.map,
				JsonMapper.shared(), (id) -> null, (id) -> null, IndexFixtures.host(node, this.map), this.clock,
				new ChosenAddresses(node.engine));
		this.map.addListener((id, before, now) -> this.written.add(id));
		node.engine.asked.clear();
		node.engine.answers(200, "[" + A + "," + B + "]");
	}

	@Test
	void reconcileWhenATagMeansAnotherImageKeepsItsNameAndAsksOnce() {
		node.engine.answers((request) -> node.engine.answer(200, request.operation().isOnContainer()
				? "{\"Config\":{\"Image\":\"shop:1\"}}" : "[{\"Id\":\"a\",\"Image\":\"sha256:1\"}]"));
		this.tracker.reconcile(Map.of());
		this.tracker.reconcile(Map.of());
		assertThat(this.map.get("a")).extracting(ContainerEntry::image).isEqualTo("shop:1");
		assertThat(node.engine.asked).filteredOn((request) -> request.operation().isOnContainer()).hasSize(1);
	}

	@Test
	void reconcileMarksTheContainerOfTheNode() {
		node.engine.answers(200, "[" + A + ",{\"Id\":\"of-the-node\"},{\"Id\":\"other\",\"Labels\":{\""
				+ Labels.RUNS_NODE + "\":\"true\"}}]");
		this.tracker.reconcile(Map.of());
		assertThat(this.map.values()).filteredOn((entry) -> entry.labels().containsKey(Labels.RUNS_NODE))
			.extracting(ContainerEntry::id)
			.containsExactly("of-the-node");
	}

	@Test
	void reconcileWritesWhatTheDaemonHas() {
		this.tracker.reconcile(Map.of());
		assertThat(this.map.all().keySet()).containsExactlyInAnyOrder("a", "b");
		assertThat(this.map.get("a")).extracting(ContainerEntry::names).isEqualTo(List.of("web"));
		assertThat(this.map.get("a")).extracting(ContainerEntry::node).isEqualTo(new NodeName("node1"));
		assertThat(node.engine.asked.getFirst().path()).hasToString("/containers/json?all=1");
	}

	@Test
	void reconcileWhenNothingChangedWritesNothing() {
		this.tracker.reconcile(Map.of());
		this.tracker.reconcile(Map.of());
		assertThat(this.written).containsExactlyInAnyOrder("a", "b");
		this.written.clear();
		node.engine.answers(200, "[" + A.replace("running", "paused") + "," + B + "]");
		this.tracker.reconcile(Map.of());
		assertThat(this.written).containsExactly("a");
		assertThat(this.map.get("a")).extracting(ContainerEntry::state).isEqualTo("paused");
	}

	@Test
	void reconcileWhenOnlyTheTextOfATimeChangesWritesNothing() {
		node.engine.answers(200, "[" + withStatus(A, "Up 2 hours (healthy)") + "]");
		this.tracker.reconcile(Map.of());
		long since = this.clock.instant().getEpochSecond() - 7200;
		for (String text : List.of("Up 2 hours (healthy)", "Up 3 hours (healthy)", "Up 3 hours (healthy)")) {
			this.clock.goOn(Duration.ofMinutes(25));
			node.engine.answers(200, "[" + withStatus(A, text) + "]");
			this.tracker.reconcile(Map.of());
		}
		assertThat(this.written).containsExactly("a");
		assertThat(web()).extracting(ContainerEntry::since).isEqualTo(since);
	}

	@Test
	void reconcileWhenAStartWasMissedFollowsTheDaemon() {
		node.engine.answers(200, "[" + withStatus(A, "Up 2 hours") + "]");
		this.tracker.reconcile(Map.of());
		node.engine.answers(200, "[" + withStatus(A, "Up 4 seconds") + "]");
		this.tracker.reconcile(Map.of());
		assertThat(web().since()).isEqualTo(this.clock.instant().getEpochSecond() - 4);
	}

	@Test
	void refreshTakesTheTimeOfTheEventAndKeepsIt() {
		long died = this.clock.instant().getEpochSecond() - 2;
		node.engine.answers(200, "[" + withStatus(A.replace("running", "exited"), "Exited (137) 1 second ago") + "]");
		assertThat(this.tracker.refresh(Map.of("a", new StateChange(died, List.of("running"))))).isEmpty();
		assertThat(web()).extracting(ContainerEntry::exitCode, ContainerEntry::since).containsExactly(137, died);
		this.clock.goOn(Duration.ofMinutes(3));
		node.engine.answers(200, "[" + withStatus(A.replace("running", "exited"), "Exited (137) 3 minutes ago") + "]");
		this.tracker.reconcile(Map.of());
		assertThat(web().since()).isEqualTo(died);
	}

	@Test
	void refreshWhenTheDaemonDoesNotListTheEndYetReturnsIt() {
		StateChange end = new StateChange(this.clock.instant().getEpochSecond(), List.of("running", "paused"));
		assertThat(this.tracker.refresh(Map.of("a", end, "b", end))).containsOnlyKeys("a");
		this.clock.goOn(Duration.ofSeconds(5));
		assertThat(this.tracker.refresh(Map.of("a", end))).isEmpty();
	}

	private static String withStatus(String container, String text) {
		return container.replace("}", ",\"Status\":\"" + text + "\"}");
	}

	private ContainerEntry web() {
		return Objects.requireNonNull(this.map.get("a"));
	}

	@Test
	void roundsAndDifferencesAreCounted() {
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		this.tracker.bindTo(registry);
		this.tracker.reconcile(Map.of());
		this.tracker.refresh(Map.of("a", StateChange.OTHER));
		node.engine.answers(200, "[" + B + "]");
		this.tracker.reconcile(Map.of());
		assertThat(count(registry, "rounds", "scope", "all")).isEqualTo(2);
		assertThat(count(registry, "rounds", "scope", "changed")).isEqualTo(1);
		assertThat(count(registry, "differences", "kind", "written")).isEqualTo(2);
	}

	private static double count(SimpleMeterRegistry registry, String what, String tag, String value) {
		FunctionCounter counter = registry.get("dockermod.tracker." + what).tag(tag, value).functionCounter();
		return counter.count();
	}

	@Test
	void ownContainersAreCountedByStateAndOthersAreNot() {
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		new ContainerMetrics(new NodeName("node1"), this.map).bindTo(registry);
		this.map.put("other", entry("other", "node2", "web"));
		this.tracker.reconcile(Map.of());
		await().untilAsserted(() -> {
			assertThat(containers(registry, "running")).isEqualTo(1);
			assertThat(containers(registry, "exited")).isEqualTo(1);
			assertThat(containers(registry, "created")).isZero();
			assertThat(registry.get("dockermod.index.containers").gauge().value()).isEqualTo(3);
		});
		node.engine.answers(200, "[" + A.replace("running", "never-heard-of") + "]");
		this.tracker.reconcile(Map.of());
		await().untilAsserted(() -> {
			assertThat(containers(registry, "running")).isZero();
			assertThat(containers(registry, "exited")).isZero();
			assertThat(containers(registry, "other")).isEqualTo(1);
		});
	}

	private static double containers(SimpleMeterRegistry registry, String state) {
		return registry.get("dockermod.containers").tag("state", state).gauge().value();
	}

	@Test
	void indexIsWellWhileItIsKeptUpToDate() {
		AtomicReference<TrackingStatus> tracking = new AtomicReference<>(
				new TrackingStatus(Duration.ofSeconds(10), false, null));
		Clock clock = Clock.fixed(Instant.parse("2026-01-01T00:01:00Z"), ZoneOffset.UTC);
		IndexHealth health = new IndexHealth(tracking::get, clock);
		assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
		tracking.set(new TrackingStatus(Duration.ofSeconds(10), false, clock.instant().minusSeconds(59)));
		assertThat(health.health().getStatus()).isEqualTo(Status.UP);
		tracking.set(new TrackingStatus(Duration.ofSeconds(10), false, clock.instant().minusSeconds(61)));
		assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
	}

	@Test
	void reconcileRemovesWhatIsGoneAndOnlyItsOwn() {
		this.map.put("other", entry("other", "node2", "web"));
		this.tracker.reconcile(Map.of());
		node.engine.answers(200, "[" + B + "]");
		this.tracker.reconcile(Map.of());
		assertThat(this.map.all().keySet()).containsExactlyInAnyOrder("b", "other");
		node.engine.answers(200, "[]");
		this.tracker.reconcile(Map.of());
		assertThat(this.map.all().keySet()).containsExactlyInAnyOrder("other");
	}

	@Test
	void reconcileAddsAContainerWhoseIdTheMapHasElsewhere() {
		this.map.put("a", entry("a", "node2", "web"));
		this.tracker.reconcile(Map.of());
		assertThat(this.map.everywhere("a")).extracting((entry) -> entry.node().value())
			.containsExactly("node2", "node1");
	}

	@Test
	void reconcileKeepsWhatIsAddedWhileTheDaemonAnswers() {
		node.engine.answers((request) -> {
			this.map.put("new", entry("new", "node1", "new"));
			return node.engine.answer(200, "[" + A + "]");
		});
		this.tracker.reconcile(Map.of());
		assertThat(this.map.all().keySet()).containsExactlyInAnyOrder("a", "new");
	}

	@Test
	void reconcileWhenThereAreManyWritesAll() {
		StringBuilder list = new StringBuilder("[");
		for (int i = 0; i < 2500; i++) {
			list.append("{\"Id\":\"").append(i).append("\"},");
		}
		node.engine.answers(200, list + A + "]");
		this.tracker.reconcile(Map.of());
		assertThat(this.map.all().size()).isEqualTo(2501);
	}

	@ParameterizedTest
	@ValueSource(strings = { "[" + A, "[" + A + ",", "", "{\"message\":\"no list\"}" })
	void reconcileWhenAnswerIsNoWholeListRemovesNothing(String list) {
		this.tracker.reconcile(Map.of());
		node.engine.answers(200, list);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.tracker.reconcile(Map.of()))
			.extracting(EngineException::errorCode)
			.isEqualTo(ErrorCode.ENGINE_BROKE_OFF);
		assertThat(this.map.all().keySet()).containsExactlyInAnyOrder("a", "b");
	}

	@Test
	void reconcileWhenDaemonFailsRemovesNothing() {
		this.tracker.reconcile(Map.of());
		node.engine.answers(500, "{\"message\":\"broken\"}");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.tracker.reconcile(Map.of()))
			.withMessageContaining("500");
		node.engine.fails(ErrorCode.ENGINE_DOWN);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.tracker.reconcile(Map.of()));
		assertThat(this.map.all().keySet()).containsExactlyInAnyOrder("a", "b");
	}

	@Test
	void refreshLooksAtTheseOnly() {
		this.tracker.reconcile(Map.of());
		node.engine.answers(200, "[" + A.replace("running", "exited") + "]");
		this.tracker.refresh(Map.of("a", StateChange.OTHER));
		assertThat(node.engine.asked.getLast().path().parameter("filters")).isEqualTo("{\"id\":[\"a\"]}");
		assertThat(this.map.get("a")).extracting(ContainerEntry::state).isEqualTo("exited");
		assertThat(this.map.all().keySet()).containsExactlyInAnyOrder("a", "b");
		node.engine.answers(200, "[]");
		this.tracker.refresh(Map.of("a", StateChange.OTHER));
		assertThat(this.map.all().keySet()).containsExactly("b");
	}

	@Test
	void reconcileWhenAnotherNodeHasThisNameWritesNothing() {
		TestNode later = TestNode.startWithoutServing("node1", node, IndexFixtures.onTheWire());
		try {
			ShardedMap<ContainerEntry> containers = IndexFixtures.containers("node1");
			later.engine.answers(200, "[" + A + "]");
			new ContainerTracker(new NodeName("node1"), later.engine, later.identity, containers, JsonMapper.shared(),
					(id) -> null, (id) -> null, IndexFixtures.host(later, containers), this.clock,
					new ChosenAddresses(node.engine))
				.reconcile(Map.of());
			assertThat(containers.all().size()).isZero();
		}
		finally {
			later.close();
		}
	}

	@Test
	void entryComesOffTheWireAsItWentOnButForItsIdWhichIsItsKey() {
		ContainerEntry all = new ContainerEntry("id", new NodeName("node1"), List.of("a", "b"), "alpine", "exited",
				"unhealthy", 137, 1_700_000_001, Map.of("dockermod.owner", "ann"), 1_700_000_000, List.of(),
				List.of("/srv/a", "data"));
		ContainerEntry came = TestMembers.copy(node.hazelcast, all);
		assertThat(came.id()).isEmpty();
		assertThat(came.sharing("id", null)).isEqualTo(all);
	}

}
