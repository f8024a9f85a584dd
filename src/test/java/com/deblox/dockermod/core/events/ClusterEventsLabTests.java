package com.deblox.dockermod.core.events;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.deblox.dockermod.frontends.api.ServerSentEvents.Event;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Examples;
import com.deblox.dockermod.lab.FollowedEvents;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the events of the cluster at every node.
 */
class ClusterEventsLabTests extends LabTests {

	private static final Map<String, String> KINDS = Map.of("create", "created", "start", "started", "pause", "paused",
			"unpause", "unpaused", "die", "died", "destroy", "removed", "rename", "renamed");

	private final Subscribers subscribers = new Subscribers();

	@AfterEach
	void leave() {
		this.subscribers.leave();
	}

	@Test
	void eventsWhenDaemonActsArriveAtEveryNodeOnceAndInOrder() {
		this.subscribers.subscribeFromNow();
		Instant begin = Instant.now();
		atOnce(Lab.NODES.size(), (i) -> lifeOf("c" + i, lab.engines().get(i)));
		for (int i = 0; i < Lab.NODES.size(); i++) {
			List<String> told = told(lab.engines().get(i), begin);
			assertThat(told).containsSubsequence("container-created c" + i, "container-started c" + i,
					"container-paused c" + i, "container-renamed c" + i + "-renamed",
					"container-died c" + i + "-renamed", "container-removed c" + i + "-renamed",
					"container-created short", "container-started short", "container-died short",
					"container-removed short");
			String owner = Lab.NODES.get(i);
			for (FollowedEvents client : this.subscribers.all()) {
				await(10).untilAsserted(() -> assertThat(client.words(owner)).isEqualTo(told));
			}
		}
		assertThat(this.subscribers.at(node1)).satisfies((client) -> {
			Event renamed = client.events()
				.stream()
				.filter((event) -> event.kind().equals("container-renamed"))
				.findFirst()
				.orElseThrow();
			assertThat(renamed.data().path("oldName").asString()).isEqualTo(renamed.name().replace("-renamed", ""));
			assertThat(renamed.data().path("image").asString()).isEqualTo("busybox");
			assertThat(client.events()).filteredOn((event) -> event.kind().equals("container-died"))
				.extracting((event) -> event.data().path("exitCode").asInt())
				.containsExactlyInAnyOrder(137, 137, 137, 7, 7, 7);
		});
		this.subscribers.all().forEach((client) -> assertThat(client.events()).noneMatch(Event::missed));
	}

	/**
	 * Returns the daemon's own events. It may report a container twice if that is
	 * unpaused at once.
	 */
	private static List<String> told(LabDaemon engine, Instant since) {
		String filters = URLEncoder.encode("{\"type\":[\"container\"]}", StandardCharsets.UTF_8);
		String events = engine
			.get("/events?filters=" + filters + "&since=" + seconds(since) + "&until=" + seconds(Instant.now()))
			.text();
		return events.lines()
			.map(Http.JSON::readTree)
			.filter((event) -> KINDS.containsKey(action(event)))
			.map((event) -> {
				String name = event.path("Actor").path("Attributes").path("name").asString("");
				return "container-" + KINDS.get(action(event)) + " " + name;
			})
			.toList();
	}

	private static String action(JsonNode event) {
		return event.path("Action").asString("");
	}

	private static String seconds(Instant time) {
		return String.format(Locale.ROOT, "%d.%09d", time.getEpochSecond(), time.getNano());
	}

	/** Another one, which no test removes. */
	private static boolean lifeOf(String name, LabDaemon engine) {
		String id = engine.create(name);
		engine.start(id);
		engine.post("/containers/" + id + "/pause", "");
		engine.post("/containers/" + id + "/unpause", "");
		engine.post("/containers/" + id + "/rename?name=" + name + "-renamed", "");
		engine.post("/containers/" + id + "/kill", "");
		await(10)
			.until(() -> !engine.get("/containers/" + id + "/json").json().path("State").path("Running").asBoolean());
		engine.remove(id);
		Docker run = Docker.run(engine.uri().replace("http:", "tcp:"), null, "run", "--rm", "--name", "short",
				"busybox", "sh", "-c", "exit 7");
		assertThat(run.exit()).as(run.output()).isEqualTo(7);
		return true;
	}

	@Test
	@Tag("release-outages")
	void eventsWhenNodeIsKilledReportLossAndReturn() throws Exception {
		outage("kill", "start", new EventsOfKilledNode());
	}

	@Test
	@Tag("release-outages")
	void eventsWhenNodeWasDisconnectedContinueInBothDirections() throws Exception {
		outage("cut", "heal", new EventsOfCutHost());
	}

	@Test
	@Tag("release-outages")
	void eventsWhenDaemonIsKilledReportMissedEvents() {
		lab.engine("node2").create("before");
		this.subscribers.subscribeFromNow();
		breaks("kill-engine", "node2");
		for (LabNode node : lab.nodes()) {
			await(10).untilAsserted(
					() -> assertThat(this.subscribers.at(node).words("node2")).containsExactly("engine-down"));
		}
		lab.run("start-engine", "node2");
		for (LabNode node : lab.nodes()) {
			await(30).untilAsserted(() -> assertThat(this.subscribers.at(node).words("node2"))
				.containsExactly("engine-down", "engine-up"));
		}
		await(30).until(() -> lab.engine("node2").get("/info").json().path("NEventsListener").asInt() > 0);
		lab.engine("node2").create("after");
		for (LabNode node : lab.nodes()) {
			await(10).untilAsserted(() -> assertThat(this.subscribers.at(node).words("node2"))
				.containsExactly("engine-down", "engine-up", "?container-created after"));
		}
	}

	@Test
	void eventsWhenPoolChangesArriveAtEveryNode() {
		this.subscribers.subscribeFromNow();
		node1.action("unregister", "hostname", "node2");
		for (LabNode node : lab.nodes()) {
			await(10).untilAsserted(
					() -> assertThat(this.subscribers.at(node).words("node2")).containsExactly("node-unregistered"));
		}
		node3.action("register", "hostname", "node2");
		for (LabNode node : lab.nodes()) {
			await(10).untilAsserted(() -> assertThat(this.subscribers.at(node).words("node2"))
				.containsExactly("node-unregistered", "node-registered"));
		}
	}

	@Test
	void eventsWhenClientReconnectsToAnyNodeAreComplete() {
		String last;
		try (FollowedEvents client = FollowedEvents.follow(node1)) {
			lab.engine("node2").create("before");
			await(10).until(() -> client.words("node2").contains("container-created before"));
			last = client.events().getLast().id();
		}
		lab.engine("node2").create("meanwhile2");
		lab.engine("node3").create("meanwhile3");
		this.subscribers.subscribe("Last-Event-ID", last);
		lab.engine("node2").create("after");
		for (LabNode node : lab.nodes()) {
			await(10).until(() -> this.subscribers.at(node).words("node2").contains("container-created after"));
			assertThat(this.subscribers.at(node).words("node2")).endsWith("container-created meanwhile2",
					"container-created after");
			await(10).untilAsserted(() -> assertThat(this.subscribers.at(node).words("node3"))
				.endsWith("container-created meanwhile3"));
		}
		assertThat(this.subscribers.at(node1).words("node2")).as("exactly, where it was").hasSize(2);
	}

	@ParameterizedTest
	@CsvSource({ "events.js, node", "events.py, /usr/bin/python3" })
	void documentedExamplesWork(String name, String command) throws IOException {
		Path example = Examples.file(name);
		Path output = Files.createTempFile("example", ".out");
		ProcessBuilder program = new ProcessBuilder(command, example.toString()).redirectErrorStream(true)
			.redirectOutput(output.toFile());
		program.environment().putAll(Map.of("NODE", node1.uri(), "TOKEN", lab.token()));
		Process running = program.start();
		try {
			LabDaemon engine = lab.engine("node2");
			String id = engine.create("web");
			await(30).untilAsserted(() -> {
				// once more for the subscribers that were not connected yet
				engine.start(id);
				engine.post("/containers/" + id + "/kill", "");
				assertThat(output).content().contains("container-died node2 web");
			});
		}
		finally {
			running.destroyForcibly();
			Files.delete(output);
		}
	}

}
