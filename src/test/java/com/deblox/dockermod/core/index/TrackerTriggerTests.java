package com.deblox.dockermod.core.index;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.tasks.ManualTaskClock;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.membership.TrackingStatus;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests when the trackers reconcile, and what.
 */
class TrackerTriggerTests {

	private static final String ALL = "/containers/json?all=1";

	private static TestNode node;

	private static final TestClock clock = new TestClock();

	/** One for each test: a closed trigger can still send a request. */
	private final FakeEngine docker = new FakeEngine("node1");

	private final ManualTaskClock periodic = new ManualTaskClock();

	private final ManualTaskClock delays = new ManualTaskClock();

	private ShardedMap<ContainerEntry> map;

	private ShardedMap<ResourceEntry> resources;

	private TrackerTrigger trigger;

	@BeforeAll
	static void startMember() {
		node = TestNode.start("node1", null, IndexFixtures.onTheWire());
	}

	@AfterAll
	static void stopMember() {
		node.close();
	}

	@BeforeEach
	void create() {
		this.map = IndexFixtures.containers("node1");
		this.resources = IndexFixtures.resources("node1");
		this.trigger = trigger(TaskClock::new);
		this.docker.answers(200, "[]");
	}

	@AfterEach
	void stop() {
		this.trigger.close();
	}

	@Test
	void startLooksAtEverythingAtOnceAndInEachInterval() {
		useManualTimers();
		this.trigger.start();
		this.periodic.advance(Duration.ofMinutes(59));
		assertThat(asked()).containsExactly(ALL);
		this.periodic.advance(Duration.ofMinutes(1));
		assertThat(asked()).containsExactly(ALL, ALL);
	}

	@Test
	void subscribedLooksAtEverything() {
		this.trigger.subscribed();
		await().untilAsserted(() -> assertThat(asked()).containsExactly(ALL));
	}

	@Test
	void connectWithoutAnEventLooksAtItsContainer() {
		FakeEngine daemon = new FakeEngine("node1");
		daemon.answers(200, "");
		Engine engine = engine(daemon);
		engine.execute(Requests.request("POST", DockerPath.of("networks", "net", "connect"))
			.withBody(Requests.bytes("{\"Container\":\"abc\"}")));
		await().untilAsserted(() -> assertThat(asked()).hasSize(1));
		assertThat(this.docker.asked.getFirst().path().parameter("filters")).isEqualTo("{\"id\":[\"abc\"]}");
	}

	@Test
	void createOfAVolumeIsInTheIndexBeforeTheResponse() {
		FakeEngine daemon = new FakeEngine("node1");
		daemon.answers(201, "{}");
		this.docker.answers(200, "{\"Volumes\":[{\"Name\":\"data\"}]}");
		await().untilAsserted(() -> {
			this.resources.remove("volume/data/node1");
			engine(daemon).execute(Requests.post("volumes", "create"));
			assertThat(this.resources.get("volume/data/node1")).isNotNull();
		});
	}

	private Engine engine(FakeEngine daemon) {
		return new IndexFilter(this.trigger, new ResourcePublisher(resourceTracker())).before(daemon);
	}

	@Test
	void eventLooksAtItsContainer() {
		this.trigger.event(event("container", "die", "abc"));
		await().untilAsserted(() -> assertThat(asked()).hasSize(1));
		assertThat(this.docker.asked.getFirst().path().parameter("filters")).isEqualTo("{\"id\":[\"abc\"]}");
	}

	@Slow
	@Test
	void eventsThatComeFastShareTheirLists() {
		useManualTimers();
		for (int i = 0; i < 200; i++) {
			this.trigger.event(event("container", "create", "id" + i));
			this.delays.advance(Duration.ofMillis(20));
		}
		this.delays.advance(Duration.ofMillis(210));
		assertThat(asked()).hasSizeBetween(40, 60);
		assertThat(this.docker.asked.getLast().path().parameter("filters")).contains("id199");
	}

	@Test
	void eventWhenTheDaemonIsBusyLooksAgain() {
		useManualTimers();
		this.docker.fails(ErrorCode.BUSY);
		this.trigger.event(event("container", "die", "abc"));
		this.delays.advance(Duration.ofMillis(10));
		assertThat(asked()).hasSize(1);
		this.docker.answers(200, "[{\"Id\":\"abc\",\"State\":\"exited\"}]");
		this.delays.advance(Duration.ofSeconds(1));
		assertThat(this.map.get("abc")).isNotNull();
	}

	@Test
	void eventOfAHealthCheckLooksAtItsContainer() {
		this.trigger.event(event("container", "health_status: unhealthy", "abc"));
		await().untilAsserted(() -> assertThat(asked()).hasSize(1));
	}

	@Test
	void eventThatTheDaemonDoesNotListYetLooksAgainUntilItDoes() {
		useManualTimers();
		this.docker.answers(200, "[{\"Id\":\"abc\",\"State\":\"running\"}]");
		this.trigger.event(new DaemonEvent("container", "die", "abc", Map.of(), clock.instant()));
		for (int i = 0; i < 3; i++) {
			this.delays.advance(Duration.ofMillis(100));
		}
		assertThat(asked()).hasSize(3);
		this.docker.answers(200, "[{\"Id\":\"abc\",\"State\":\"exited\"}]");
		this.delays.advance(Duration.ofMillis(100));
		assertThat(this.map.get("abc")).isNotNull().extracting(ContainerEntry::state).isEqualTo("exited");
	}

	@ParameterizedTest
	@CsvSource({ "container, exec_start: sh", "container, exec_die", "container, top", "container, attach",
			"container, resize", "network, connect", "image, pull" })
	void eventThatChangesNothingSharedIsPassedOver(String type, String action) {
		this.trigger.event(event(type, action, "abc"));
		this.trigger.event(event("container", "start", "last"));
		await().untilAsserted(() -> assertThat(asked()).isNotEmpty());
		assertThat(String.join(" ", asked())).contains("last").doesNotContain("abc");
	}

	@Test
	void eventsOfMoreContainersThanAFewLookAtEverything() {
		useManualTimers();
		for (int i = 0; i < 101; i++) {
			this.trigger.event(event("container", "start", "id" + i));
			this.trigger.event(event("container", "start", "id" + i));
		}
		this.delays.advance(Duration.ofMillis(10));
		assertThat(asked()).containsExactly(ALL);
	}

	@Test
	void lookThatFailsIsNotTheLast() {
		this.docker.fails(ErrorCode.ENGINE_DOWN);
		this.trigger.subscribed();
		await().until(() -> asked().size() == 1);
		this.docker.answers((request) -> {
			throw new IllegalStateException("unforeseen");
		});
		this.trigger.event(event("container", "start", "abc"));
		await().until(() -> asked().size() == 2);
		this.trigger.subscribed();
		await().until(() -> asked().size() == 3);
	}

	@Test
	void trackingIsCurrentUntilALookFailsAndThenSaysWhenTheLastOneWas() {
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		this.trigger.bindTo(registry);
		TimeGauge compared = registry.get("dockermod.tracker.compared.timestamp").timeGauge();
		assertThat(compared.value()).isZero();
		assertThat(this.trigger.tracking()).isEqualTo(new TrackingStatus(Duration.ofHours(1), false, null));
		Instant first = clock.instant();
		this.trigger.subscribed();
		await().until(() -> this.trigger.tracking().current());
		clock.goOn(Duration.ofMinutes(5));
		this.docker.fails(ErrorCode.TIMEOUT);
		this.trigger.subscribed();
		await().until(() -> !this.trigger.tracking().current());
		assertThat(this.trigger.tracking().last()).isEqualTo(first);
		assertThat(compared.value(TimeUnit.MILLISECONDS)).isEqualTo((double) first.toEpochMilli());
		this.docker.answers(200, "[]");
		this.trigger.subscribed();
		await().until(() -> this.trigger.tracking().current());
	}

	@Test
	void trackingIsNotCurrentWhenALookIsLate() {
		this.trigger.subscribed();
		await().until(() -> this.trigger.tracking().current());
		clock.goOn(Duration.ofHours(1));
		assertThat(this.trigger.tracking().current()).isTrue();
		clock.goOn(TrackingStatus.LATE);
		assertThat(this.trigger.tracking().current()).isFalse();
	}

	@Test
	void scheduledListsWhenTheyAreSlowGetPausesAndStayCurrent() {
		String list = IntStream.range(0, 200)
			.mapToObj((i) -> "{\"Id\":\"%064x\",\"Names\":[\"/c%d\"]}".formatted(i, i))
			.collect(Collectors.joining(",", "[", "]"));
		this.docker.answers((request) -> {
			boolean isList = request.operation().isContainerList();
			clock.goOn(Duration.ofSeconds(isList ? 2 : 0));
			return this.docker.answer(200, isList ? list : "[]");
		});
		useManualTimers();
		this.trigger.reconcileSoon();
		this.periodic.advance(Duration.ofMinutes(59));
		assertThat(this.trigger.tracking().listTime()).as("one slow list can be a hang").isZero();
		this.periodic.advance(Duration.ofMinutes(1));
		assertThat(this.trigger.tracking().listTime()).hasSeconds(2);

		clock.goOn(Duration.ofSeconds(90));
		this.periodic.advance(Duration.ofHours(1));
		assertThat(asked()).hasSize(2);
		clock.goOn(Duration.ofSeconds(10));
		this.periodic.advance(Duration.ofHours(1));
		assertThat(asked()).hasSize(3);
		this.trigger.subscribed();
		this.periodic.advance(Duration.ofSeconds(1));
		assertThat(asked()).as("events can have been lost").hasSize(4);
		clock.goOn(Duration.ofHours(1).plusSeconds(100));
		assertThat(this.trigger.tracking().current()).isTrue();
	}

	private void useManualTimers() {
		this.trigger.close();
		this.trigger = trigger(List.<TaskClock>of(this.periodic, this.delays).iterator()::next);
	}

	private TrackerTrigger trigger(Supplier<TaskClock> timers) {
		return new TrackerTrigger(
				new ContainerTracker(new NodeName("node1"), this.docker, node.identity, this.map, JsonMapper.shared(),
						(id) -> null, (id) -> null, IndexFixtures.host(node, this.map), clock,
						new ChosenAddresses(node.engine)),
				resourceTracker(), new IndexProperties(Duration.ofHours(1)), clock, timers);
	}

	private ResourceTracker resourceTracker() {
		return new ResourceTracker(new NodeName("node1"), this.docker, node.identity, this.resources,
				JsonMapper.shared(), (path) -> false, (volume) -> volume);
	}

	private static DaemonEvent event(String type, String action, String id) {
		return new DaemonEvent(type, action, id, Map.of(), Instant.EPOCH);
	}

	private List<String> asked() {
		return this.docker.asked.stream()
			.map(EngineRequest::path)
			.map(Object::toString)
			.filter((path) -> path.startsWith("/containers"))
			.toList();
	}

}
