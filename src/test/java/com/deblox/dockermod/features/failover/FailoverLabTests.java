package com.deblox.dockermod.features.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.lab.FailoverLab.SIMPLE;
import static com.deblox.dockermod.lab.FailoverLab.STRONG;
import static com.deblox.dockermod.lab.FailoverLab.prefer;
import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Containers fail over to other hosts. A failure takes half a minute, so one test checks
 * many containers in a single one.
 */
class FailoverLabTests extends LabTests {

	private static final String LOST = "node3";

	private static final String LABEL = "com.docker.swarm.reschedule-policies=[\"on-node-failure-or-split\"]";

	private static final Path ORDERS = FailoverLab.SHARED.resolve("orders");

	private static final String STALL = """
			x-service: &service
			  image: busybox
			  restart: always
			  stop_signal: SIGKILL
			  labels:
			    com.docker.swarm.reschedule-policies: '["on-node-failure-or-split"]'
			    team: sales
			services:
			  web:
			    <<: *service
			    command: [httpd, -f, -h, /www]
			    ports: ["18090:80"]
			    configs: [{source: page, target: /www/index.html}]
			    networks: {front: {}, back: {aliases: [counter]}}
			  worker:
			    <<: *service
			    command: [sleep, "100000"]
			    networks: [back]
			networks: {front: {}, back: {}}
			configs:
			  page: {content: welcome}
			""";

	private static final String CELLAR = """
			services:
			  clerk:
			    image: busybox
			    command: [sleep, "100000"]
			    stop_signal: SIGKILL
			    labels: {com.docker.swarm.reschedule-policies: '["on-node-failure"]'}
			    volumes: ["orders:/orders"]
			volumes:
			  orders:
			    driver_opts: {type: none, o: bind, device: %s}
			""".formatted(ORDERS);

	/** Prints the time before each lookup, and the addresses that it has got. */
	private static final String LOOKUPS = "while read now rest </proc/uptime; do "
			+ "echo $now $(nslookup -type=a wanderer | sed -n 's/^Address: //p'); usleep 300000; done";

	@TempDir
	Path folder;

	@BeforeAll
	static void removeWhatOtherTestsHaveLeft() {
		MoveLab.clear();
	}

	@AfterEach
	void clean() {
		repair();
		FailoverLab.clear();
		lab.engines().forEach((engine) -> engine.delete("/images/homemade"));
		// the second host has the image without its name
		Lab.NODES.forEach((host) -> MoveLab.onDaemon(host, "image prune --force"));
	}

	@Test
	void createWhenSomethingWouldBeMissingElsewhereIsRefused() {
		Map<String, String> reasons = Map.of("-v files:/data", "its volume files is on the disk of one host",
				"-v /data", "an anonymous volume at /data", "-v /etc:/data", "it mounts /etc of this host",
				"--device /dev/null", "it uses a device of this host", "--rm", "leave out --rm");
		reasons.forEach((option,
				reason) -> assertThat(OverlayLab.tried("create -e " + SIMPLE + " " + option + " busybox").output())
					.contains("could not fail over", reason));
		assertThat(OverlayLab.tried("create -e " + STRONG + " --cgroup-parent /other busybox").output())
			.contains("leave out --cgroup-parent");
		assertThat(idsOfEngines()).isEmpty();
	}

	@Test
	void powerFailureRestartsTheContainersThatAskedWithAllTheirSettings() throws IOException {
		beginChangedOnes();
		Files.createDirectories(ORDERS);
		Path stall = up("stall", STALL);
		Path cellar = up("cellar", CELLAR);
		done(OverlayLab.in(LOST, "cellar-clerk-1", "echo first >/orders/list"));
		beginHomemade();
		Person ann = Person.of(node1, this.folder, "ann", "user");
		done(ann.docker(node1, "run", "-d", "--name", "personal", "-e", SIMPLE, "-e", prefer(LOST), "busybox", "sleep",
				"100000"));
		run("halted", SIMPLE, LOST, "");
		docker("stop halted");
		beginOverlay();
		List<String> leaving = List.of("evicted", "renewed", "stall-web-1", "stall-worker-1", "cellar-clerk-1",
				"homemade", "personal", "wanderer");
		List<String> staying = List.of("halted", "direct");
		assertThat(MoveLab.containers(LOST)).containsAll(leaving).containsAll(staying);

		breaks("kill-host", LOST);
		leaving.forEach((name) -> awaitOn(name, "node1", "node2"));
		checkOverlay();
		checkStall(stall);
		checkUpChangesNothing(cellar, awaitOn("cellar-clerk-1", "node1", "node2"));
		assertThat(docker("exec cellar-clerk-1 cat /orders/list")).isEqualTo("first");
		assertThat(docker("exec homemade cat /made")).isEqualTo("here");
		assertThat(done(ann.docker(node2, "ps", "--format", "{{.Names}}"))).isEqualTo("personal");
		assertThat(docker("exec renewed env")).contains("LEVEL=debug");

		lab.run("start-host", LOST);
		assertThat(MoveLab.containers(LOST)).as("the containers of the node that has just got ready")
			.containsExactlyInAnyOrderElementsOf(staying);
		assertThat(MoveLab.volumes(LOST)).contains("cellar_orders");
		awaitWhole();
		assertThat(staying).map(MoveLab::hostOf).containsOnly(LOST);
		assertThat(docker("inspect -f {{.State.Status}} halted")).isEqualTo("exited");
		checkStall(stall);
		checkUpChangesNothing(cellar, MoveLab.hostOf("cellar-clerk-1"));
	}

	/**
	 * A drain and an update keep a failover policy, and give none to a container without
	 * one.
	 */
	private static void beginChangedOnes() {
		run("evicted", STRONG, "node2", "-e constraint:node!=node1 " + MoveLab.HEALTHY);
		try {
			succeeds("nodes", "drain", "node2", "--move");
		}
		finally {
			succeeds("nodes", "undrain", "node2");
		}
		run("renewed", STRONG, LOST, MoveLab.HEALTHY);
		MoveLab.run(LOST, "direct", "-l " + LABEL + " " + MoveLab.HEALTHY, MoveLab.IDLE);
		succeeds("update", "-e", "LEVEL=debug", "renewed", "direct");
	}

	private static void succeeds(String... words) {
		Dockermod command = Dockermod.run(node1, words);
		assertThat(command.status()).as(command.toString()).isZero();
	}

	private Path up(String name, String compose) throws IOException {
		Path project = MoveLab.project(this.folder, name, compose);
		done(lab.compose(LOST, project, "up", "-d"));
		return project;
	}

	private static void checkStall(Path stall) {
		String host = awaitOn("stall-web-1", "node1", "node2");
		JsonNode web = MoveLab.inspect(host, "stall-web-1");
		assertThat(web.at("/Config/Labels/team").asString()).isEqualTo("sales");
		assertThat(web.at("/NetworkSettings/Networks").propertyNames()).containsExactlyInAnyOrder("stall_front",
				"stall_back");
		FailoverLab.await(30)
			.untilAsserted(
					() -> assertThat(Http.send("GET", "http://" + lab.node(host).address() + ":18090/", null).text())
						.isEqualTo("welcome"));
		assertThat(done(OverlayLab.in(host, "stall-worker-1", "wget -qO- counter; wget -qO- web")))
			.isEqualTo("welcomewelcome");
		checkUpChangesNothing(stall, host);
	}

	/** Asks a node that has never had the project. */
	private static void checkUpChangesNothing(Path project, String host) {
		Set<String> before = lab.engine(host).ids();
		assertThat(done(lab.compose(host.equals("node1") ? "node2" : "node1", project, "up", "-d")))
			.doesNotContain("Creat", "Recreat", "Start");
		assertThat(lab.engine(host).ids()).isEqualTo(before);
	}

	/** Only one host has the image, until its node has sent it to a second one. */
	private static void beginHomemade() {
		MoveLab.onDaemon(LOST, "run --name maker busybox sh -c", "echo here >/made");
		MoveLab.onDaemon(LOST, "commit maker homemade");
		lab.engine(LOST).remove("maker");
		JsonNode layers = lab.engine(LOST).get("/images/homemade/json").json().required("RootFS");
		FailoverLab.await(30).until(() -> node1.send("GET", "/images/homemade/json").status() == 200);
		docker("run -d --name homemade -e " + SIMPLE + " -e " + prefer(LOST) + " homemade sleep 100000");
		FailoverLab.await(60)
			.alias("a second host has the image")
			.until(() -> lab.engines().stream().filter((engine) -> hasImage(engine, layers)).count() > 1);
	}

	/** The two image stores have different ids for one image. */
	private static boolean hasImage(LabDaemon engine, JsonNode layers) {
		return engine.get("/images/homemade/json").json().path("RootFS").equals(layers);
	}

	private static void beginOverlay() {
		docker("network create --label " + OverlayLab.LABEL + " wide");
		start("--name wanderer --network wide -e " + SIMPLE + " -e " + prefer(LOST),
				"cat /proc/uptime; exec sleep 100000");
		start("--name asker --network wide -e constraint:node==node1", LOOKUPS);
		String address = OverlayLab.address("wanderer");
		FailoverLab.await(30).until(() -> docker("logs asker").endsWith(address));
	}

	private static void checkOverlay() {
		String address = OverlayLab.address("wanderer");
		double due = seconds(FailoverLab.await(30).until(() -> docker("logs wanderer"), (text) -> !text.isEmpty())) + 2;
		List<String> lookups = FailoverLab.await(30)
			.until(() -> docker("logs asker").lines().filter((line) -> seconds(line) > due).toList(),
					(lines) -> lines.size() > 2);
		assertThat(lookups).as("the lookups after " + due)
			.allMatch((line) -> line.matches("\\S+ " + address), "gives only " + address);
	}

	private static double seconds(String line) {
		return Double.parseDouble(line.split(" ", -1)[0]);
	}

	@Test
	@Tag("release-outages")
	void restartsOfNodesAndOfADaemonMoveNothing() {
		for (String host : Lab.NODES) {
			run("simple-" + host, SIMPLE, host, "");
			run("strong-" + host, STRONG, host, "");
		}
		List<String> before = starts();
		for (String host : Lab.NODES) {
			breaks("restart", host);
			FailoverLab.await(60).untilAsserted(FailoverLab::checkWhole);
		}
		breaks("kill-engine", "node2");
		FailoverLab.await(60).until(() -> !node1.stateOf("node2").equals("up"));
		lab.run("start-engine", "node2");
		FailoverLab.await(60).untilAsserted(FailoverLab::checkWhole);
		for (String host : Lab.NODES) {
			FailoverLab.await(60).until(() -> FailoverLab.hasFreshLease(host));
		}
		assertThat(starts()).hasSize(6).isEqualTo(before);
	}

	@ParameterizedTest
	@ValueSource(strings = { "restart-engine", "kill-engine" })
	@Tag("release-outages")
	void restartOfADaemonWithoutLiveRestoreStartsItsContainersAgain(String verb) {
		run("simple", SIMPLE, LOST, "--restart unless-stopped");
		run("strong", STRONG, LOST, "--restart unless-stopped");
		breaks(verb, LOST);
		lab.run("start-engine", LOST);
		FailoverLab.await(60).untilAsserted(FailoverLab::checkWhole);
		awaitOn("simple", LOST);
		awaitOn("strong", LOST);
		assertThat(starts()).hasSize(2);
	}

	/** Returns the id, the state and the time of the start of each container. */
	private static List<String> starts() {
		return lab.engines()
			.stream()
			.flatMap((
					engine) -> engine.ids().stream().map((id) -> id + MoveLab.inspect(engine.name(), id).path("State")))
			.sorted()
			.toList();
	}

	@Test
	@Tag("release-outages")
	void killedNodeKeepsAContainerOfTheSimplePromiseForAMinute() {
		run("simple", SIMPLE, LOST, "");
		Instant killed = Instant.now();
		breaks("kill", LOST);
		String host = awaitOn("simple", "node1", "node2");
		assertThat(Instant.parse(MoveLab.inspect(host, "simple").path("Created").asString()))
			.isAfter(killed.plusSeconds(60));
		lab.run("start", LOST);
		assertThat(MoveLab.containers(LOST)).isEmpty();
	}

	@Test
	@Tag("release-outages")
	void onlyHostThatReturnsAfterAllWereOffRunsTheContainersOfTheSimplePromise() {
		run("strong", STRONG, LOST, "");
		Lab.NODES.forEach((host) -> run("simple-" + host, SIMPLE, host, "-e FIRST=" + host));
		atOnce(Lab.NODES.size(), (i) -> {
			breaks("kill-host", Lab.NODES.get(i));
			return i;
		});
		lab.run("start-host", "node1");
		for (String host : Lab.NODES) {
			awaitOn("simple-" + host, "node1");
			assertThat(docker("exec simple-" + host + " env")).contains("FIRST=" + host);
		}
		assertThat(MoveLab.containers("node1")).as("one witness is too few").doesNotContain("strong");
		lab.run("start-host", "node2");
		awaitOn("strong", "node1", "node2");
		assertThat(MoveLab.containers("node2")).doesNotContain("simple-node2");
	}

	private static void run(String name, String promise, String host, String options) {
		start("--name " + name + " -e " + promise + " -e " + prefer(host) + " " + options, MoveLab.IDLE);
		assertThat(MoveLab.hostOf(name)).isEqualTo(host);
	}

	private static void start(String options, String script) {
		List<String> words = new ArrayList<>(List.of(("run -d " + options + " busybox sh -c").split(" +", -1)));
		words.add(script);
		done(lab.docker("node1", words.toArray(String[]::new)));
	}

	/** Waits until one of some hosts runs a container, and their nodes know it. */
	private static String awaitOn(String name, String... hosts) {
		String host = FailoverLab.await(240)
			.alias(name + " runs on another host")
			.until(() -> Stream.of(hosts)
				.filter((one) -> MoveLab.inspect(one, name).at("/State/Running").asBoolean(false))
				.toList(), (found) -> found.size() == 1)
			.getFirst();
		JsonNode id = MoveLab.inspect(host, name).path("Id");
		Stream.of(hosts)
			.map(lab::node)
			.forEach((node) -> FailoverLab.await(30)
				.alias(name + " through " + node.name())
				.until(() -> node.send("GET", "/containers/" + name + "/json").json().path("Id").equals(id)));
		return host;
	}

}
