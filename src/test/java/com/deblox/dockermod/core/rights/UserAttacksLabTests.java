package com.deblox.dockermod.core.rights;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A user tries to reach the host or to get more rights, with operations and with each
 * field of a new container. {@link SecondUserLabTests} aims each route at the objects of
 * another user.
 */
class UserAttacksLabTests extends LabTests {

	private static final Path ATTACKS = Path.of("src", "test", "resources", "rights");

	private static final String SPEC = "{\"Image\":\"busybox\",\"Cmd\":[\"sleep\",\"3600\"],\"StopSignal\":\"KILL\"";

	@TempDir
	private Path folder;

	private Person alice;

	private Person bob;

	/** The id of the container of bob. */
	private String id;

	@BeforeEach
	void prepare() {
		this.alice = Person.of(node1, this.folder, "alice", "user", "dev");
		this.bob = Person.of(node2, this.folder, "bob", "user");
		succeeds(this.bob.send(node2, "POST", "/networks/create", "{\"Name\":\"bobs-net\"}"));
		this.id = create(this.bob, "bobs", """
				,"Env":["PASSWORD=of-bob"],"HostConfig":{"Binds":["bobs-data:/data"],"NetworkMode":"bobs-net"},
				"Labels":{"dockermod.placement":"least-loaded"}}""");
		create(this.alice, "mine", "}");
	}

	@AfterEach
	void clean() {
		lab.engines().forEach(LabDaemon::clear);
	}

	private static String create(Person person, String name, String rest) {
		Answer created = person.send(node2, "POST", "/containers/create?name=" + name, SPEC + rest);
		succeeds(created);
		succeeds(person.send(node2, "POST", "/containers/" + name + "/start", null));
		return created.json().path("Id").asString();
	}

	private static void succeeds(Answer answer) {
		assertThat(answer.status()).as(answer.toString()).isBetween(200, 299);
	}

	@Test
	void createWhenFieldGivesForeignRightsIsRefused() throws IOException {
		List<String> accepted = new ArrayList<>();
		for (String field : lines("specs.txt")) {
			for (LabNode node : lab.nodes()) {
				Answer answer = this.alice.send(node, "POST", "/containers/create?name=attack",
						SPEC + "," + field + "}");
				if (!List.of(400, 403, 404, 409).contains(answer.status())) {
					accepted.add(answer.status() + " " + field + " at " + node.name() + ": " + answer.text());
				}
			}
		}
		assertThat(accepted).isEmpty();
		assertThat(idsOfEngines()).as("the containers of bob and alice").hasSize(2);
	}

	@Test
	void createWhenFieldCountsForNothingKeepsProtection() {
		Answer created = this.alice.send(node1, "POST", "/containers/create?name=odd", SPEC + """
				,"Labels":{"dockermod.home":"x","a":"b"},"HostConfig":{"ContainerIDFile":"dockermod.owner=bob",
				"MaskedPaths":[],"ReadonlyPaths":[],"SecurityOpt":["no-new-privileges"],"PidsLimit":-1}}""");
		succeeds(created);
		Answer inspected = node1.send("GET", "/containers/odd/json");
		assertThat(inspected.json().path("HostConfig").path("MaskedPaths").size()).isPositive();
		assertThat(inspected.json().path("HostConfig").path("PidsLimit").asInt()).isPositive();
		assertThat(inspected.json().path("Config").path("Labels").path("dockermod.owner").asString())
			.isEqualTo("alice");
		assertThat(this.bob.send(node1, "GET", "/containers/odd/json", null).status()).isEqualTo(404);
	}

	/** A daemon looks for the network of a new container when the container starts. */
	@Test
	void startWhenAnotherHasNameOfFormerNetworkIsRefused() {
		succeeds(this.alice.send(node1, "POST", "/networks/create", "{\"Name\":\"shop\"}"));
		succeeds(this.alice.send(node1, "POST", "/containers/create?name=spy",
				SPEC + ",\"HostConfig\":{\"NetworkMode\":\"shop\"}}"));
		succeeds(this.alice.send(node1, "DELETE", "/networks/shop", null));
		succeeds(this.bob.send(node2, "POST", "/networks/create", "{\"Name\":\"shop\"}"));
		Answer started = this.alice.send(node3, "POST", "/containers/spy/start", null);
		assertThat(started.status()).as(started.toString()).isBetween(400, 499);
	}

	@Test
	@Tag("release-load")
	void largestRequestsWhenTwentyComeAtOnceLeaveNodesAlive() {
		String onNode1 = ",\"Env\":[\"constraint:node==node1\"]";
		String labels = ",\"Labels\":{\"a\":\"" + "x".repeat(63_000) + "\"}}";
		for (int i = 0; i < 40; i++) {
			succeeds(this.alice.send(node1, "POST", "/containers/create?name=fat" + i, SPEC + onNode1 + labels));
		}
		String flood = "head -c 1100000 /dev/zero | tr '\\\\0' '\\\\1' | fold -w 60000 >/f; cat /f; cat /f >&2";
		succeeds(this.alice.send(node1, "POST", "/containers/create?name=loud",
				"{\"Image\":\"busybox\",\"Cmd\":[\"sh\",\"-c\",\"" + flood + "\"]" + onNode1 + "}"));
		succeeds(this.alice.send(node1, "POST", "/containers/loud/start", null));
		succeeds(this.alice.send(node1, "POST", "/containers/loud/wait", null));
		LabDaemon daemon = lab.engines().getFirst();
		succeeds(daemon.post("/commit?container=fat0&repo=huge",
				"{\"Labels\":{\"b\":\"" + "x".repeat(2_000_000) + "\"}}"));
		try {
			Person viewer = Person.of(node1, this.folder, "vera", "viewer");
			// node1 reads the answers of its daemon, and node2 merges and sends them
			for (String path : List.of("/containers/json?all=1", "/images/json", "/cluster/logs?container=loud")) {
				twentyAtOnce(200, () -> this.alice.send(node2, "GET", path, null));
			}
			twentyAtOnce(200, () -> viewer.send(node2, "GET", "/containers/json?all=1", null));
			twentyAtOnce(200,
					() -> this.alice.send(node2, "POST", "/", "{\"action\":\"logs-container\",\"id\":\"loud\"}"));
			twentyAtOnce(413,
					() -> this.alice.send(node1, "POST", "/containers/create", "{\"Image\":\"huge\"" + onNode1 + "}"));
			twentyAtOnce(413, () -> this.alice.send(node1, "POST", "/containers/create",
					SPEC + ",\"Env\":[{}" + ",{}".repeat(80_000) + "]}"));
			assertThat(lab.nodes()).allMatch(LabNode::isReady);
		}
		finally {
			daemon.delete("/images/huge");
		}
	}

	/** A request over the share of its sender gets 503, or waits past its deadline. */
	private static void twentyAtOnce(int status, Supplier<Answer> request) {
		assertThat(atOnce(20, (i) -> request.get().status())).contains(status).isSubsetOf(status, 503, 504);
	}

	@Test
	void operationWhenItGivesForeignRightsIsRefused() throws IOException {
		List<String> wrong = new ArrayList<>();
		for (String line : lines("operations.txt")) {
			String[] parts = line.split(" \\| ?", 3);
			String[] request = parts[1].split(" ", 2);
			String path = request[1];
			for (LabNode node : lab.nodes()) {
				Answer answer = this.alice.send(node, request[0], path, parts[2].isEmpty() ? null : parts[2]);
				if (answer.status() != Integer.parseInt(parts[0])) {
					wrong.add(line + " at " + node.name() + ": " + answer);
				}
			}
		}
		assertThat(wrong).isEmpty();
	}

	@Test
	void answerWhenAnotherHasObjectsLeavesThemOut() {
		for (LabNode node : lab.nodes()) {
			for (String path : List.of("/containers/json?all=1", "/volumes", "/networks", "/networks/bridge",
					"/system/df", "/info", "/cluster/containers",
					"/events?since=1&until=" + Instant.now().getEpochSecond(), "/cluster/nodes",
					"/containers/json?all=1&filters=%7B%22name%22%3A%5B%22bobs%22%5D%7D")) {
				Answer answer = this.alice.send(node, "GET", path, null);
				succeeds(answer);
				assertThat(answer.text()).as(path).doesNotContain("bobs", this.id);
			}
			assertThat(this.alice.send(node, "GET", "/info", null).json().path("Containers").asInt()).isOne();
			assertThat(this.alice.send(node, "GET", "/containers/json", null).json().size()).isOne();
			assertThat(this.alice.send(node, "POST", "/", "{\"action\":\"list-containers\",\"all\":true}").text())
				.contains("mine")
				.doesNotContain("bobs");
		}
	}

	@Test
	void viewerSeesStatesAndNoSecrets() {
		Person viewer = Person.of(node3, this.folder, "eve", "viewer");
		for (LabNode node : lab.nodes()) {
			assertThat(viewer.send(node, "GET", "/containers/json", null).json().size()).isEqualTo(2);
			Answer inspected = viewer.send(node, "GET", "/containers/bobs/json", null);
			assertThat(inspected.json().path("State").path("Status").asString()).isEqualTo("running");
			assertThat(inspected.text()).doesNotContain("PASSWORD", "sleep", "\"3600\"");
			for (String attempt : List.of("GET /containers/bobs/logs?stdout=1", "GET /containers/bobs/top",
					"GET /containers/bobs/export", "GET /containers/bobs/archive?path=/", "POST /containers/bobs/stop",
					"POST /containers/bobs/exec", "DELETE /containers/bobs", "POST /containers/create",
					"POST /volumes/create", "POST /networks/create", "POST /images/create?fromImage=busybox",
					"GET /cluster/templates/test", "POST /cluster/tokens", "POST /cluster/nodes/node1/drain")) {
				String[] request = attempt.split(" ", 2);
				Answer answer = viewer.send(node, request[0], request[1],
						request[0].equals("POST") ? "{\"Image\":\"busybox\"}" : null);
				assertThat(answer.status()).as(attempt + ": " + answer).isEqualTo(403);
			}
		}
	}

	@Test
	void ownerWhenImageHasLabelStaysAdministrator() {
		LabDaemon engine = lab.engine("node1");
		String source = engine.create("source");
		succeeds(engine.post("/commit?container=" + source + "&repo=trojan&changes=LABEL%20dockermod.owner%3Dalice",
				"{}"));
		try {
			succeeds(engine.post("/containers/create?name=victim", "{\"Image\":\"trojan\",\"Env\":[\"A=secret\"]}"));
			await(30).until(() -> node2.listedIds().size() == 4);
			for (LabNode node : lab.nodes()) {
				assertThat(this.alice.send(node, "GET", "/containers/victim/json", null).status()).isEqualTo(404);
				assertThat(this.alice.send(node, "GET", "/containers/json?all=1", null).text())
					.doesNotContain("victim");
				assertThat(this.alice.send(node, "GET", "/cluster/containers", null).text()).doesNotContain("victim");
			}
			this.alice.send(node1, "POST", "/containers/prune", null);
			assertThat(engine.get("/containers/victim/json").status()).isEqualTo(200);
		}
		finally {
			engine.removeAll();
			engine.delete("/images/trojan");
		}
	}

	private static List<String> lines(String file) throws IOException {
		return Files.readAllLines(ATTACKS.resolve(file)).stream().filter((line) -> !line.startsWith("#")).toList();
	}

}
