package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import com.deblox.dockermod.lab.SmallDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The nodes run the real compose for the web UI.
 */
class WebUiComposeLabTests extends LabTests {

	private static final String PATH = "/cluster/projects/paged/";

	private static final String SLEEPER = "image: busybox, command: sleep 1000, stop_signal: KILL, network_mode: none";

	@TempDir
	private Path folder;

	@BeforeAll
	static void needSandbox() {
		assumeTrue(Lab.hasLandlock());
	}

	@AfterEach
	void clean() {
		lab.engines().forEach(LabDaemon::clear);
		Lab.NODES.forEach(
				(node) -> await(30).until(() -> node1.send("DELETE", PATH + "files?node=" + node).status() == 204));
	}

	@Test
	void projectGetsItsFilesAndSecretsAndEveryNodeShowsThem() {
		ObjectNode draft = draft("compose.yaml", """
				services:
				  web: {%s, env_file: .env, secrets: [one, two], volumes: ['./show.sh:/show', './data:/data']}
				secrets: {one: {file: one.txt}, two: {environment: WORD}}
				""".formatted(SLEEPER), ".env", "WORD='grü$e'", "one.txt", "$1\u0085 ", "show.sh",
				"#!/bin/sh\ncat /run/secrets/*; echo \" $WORD\"");
		assertThat(plan(draft)).containsExactly("web create");
		up(draft);
		assertThat(lab.docker("node3", "exec", "paged-web-1", "/show").output().strip())
			.isEqualTo("$1\u0085 grü$e grü$e");
		assertThat(lab.engine("node2")
			.get("/containers/paged-web-1/json")
			.json()
			.path("Mounts")
			.findValuesAsString("Source")).anyMatch((source) -> source.endsWith("node2/compose/paged/data"));
		await(30).untilAsserted(() -> assertThat(open().path("files")).isEqualTo(draft.path("files")));
		assertThat(plan(draft)).containsExactly("web keep");
		draft.withObjectProperty("files").put("one.txt", "other");
		assertThat(plan(draft)).containsExactly("web recreate");
		assertThat(send("up", draft).text()).contains("already has a file one.txt");
		assertThat(node3.send("POST", PATH + "down").text()).contains("{\"done\":true}");
		assertThat(idsOfEngines()).isEmpty();
	}

	@Test
	@Tag("release-variants")
	void mountedFilesOfAUserAreMountsAndOutlastAnUpdateAndAMove() {
		Person ann = Person.of(node1, this.folder, "ann", "user");
		String services = """
				services:
				  web:
				    image: busybox
				    command: sleep 1000
				    stop_signal: KILL
				    healthcheck: {test: "true", interval: 200ms}
				    read_only: true
				    tmpfs: [/run]
				    secrets: [{source: word, uid: "70", mode: 0440}]
				    volumes: ['./hosts:/etc/hosts:ro', 'data:/data', './app.conf:/data/app.conf:ro', './state:/state']
				secrets: {word: {file: word.txt}}
				volumes: {data: {}}
				""";
		ObjectNode draft = draft("compose.yaml", services, "word.txt", "one", "hosts", "two", "app.conf", "three",
				"state", "");
		assertThat(ann.send(node1, "POST", PATH + "up?node=node2", draft.toString()).text())
			.contains("{\"done\":true}");
		String show = "echo $(cat /run/secrets/word /etc/hosts /data/app.conf /state; stat -c %u:%a /run/secrets/word)";
		assertThat(exec("echo no >/data/app.conf")).contains("Read-only file system");
		assertThat(exec("printf four >/state; " + show)).isEqualTo("onetwothreefour70:440");

		ObjectNode again = ((ObjectNode) ann.send(node3, "GET", PATH + "files?node=node2", null).json()).retain("files",
				"versions");
		again.withObjectProperty("files").put("word.txt", "ONE");
		assertThat(ann.send(node1, "POST", PATH + "up?node=node2", again.toString()).text())
			.contains("Stopped the old one", "{\"done\":true}");
		assertThat(
				ann.send(node1, "POST", "/cluster/updates?container=paged-web-1", "{\"env\": {\"A\": \"1\"}}").text())
			.contains("\"updated\"");
		MoveLab.move(node1, MoveLab.order("project", "paged", "node3"));
		assertThat(exec(show)).isEqualTo("ONEtwothreefour70:440");

		assertThat(ann.send(node1, "POST", PATH + "down", null).text()).contains("{\"done\":true}");
		assertThat(MoveLab.volumes("node3")).containsExactlyInAnyOrder("paged_data", "paged_dockermod-data");
		assertThat(ann.send(node1, "DELETE", PATH + "files?node=node3", null).status()).isEqualTo(204);
		MoveLab.clear();
	}

	private static String exec(String script) {
		return lab.docker("node1", "exec", "paged-web-1", "sh", "-c", script).output().strip();
	}

	@Test
	@Tag("release-variants")
	void projectWhenStartedInAFolderStaysTheSameForTheCommand() throws IOException {
		boolean foreseesVolumesFrom = !Docker.other(lab.socket("node2"), "docker", "compose", "version")
			.output()
			.contains("2.26.");
		String services = """
				name: paged
				services:
				  web: {%1$s, env_file: web.env, volumes: ['./data:/data']}
				  side: {image: busybox, command: sleep 1000, stop_signal: KILL, network_mode: 'service:web', volumes_from: [%2$s]}
				  debug: {%1$s, profiles: [debug]}
				"""
			.formatted(SLEEPER, foreseesVolumesFrom ? "web" : "");
		Files.writeString(this.folder.resolve("compose.yaml"), services + "  old: {" + SLEEPER + "}\n");
		Path variables = Files.writeString(this.folder.resolve("web.env"), "A=1\n");
		Files.setAttribute(variables, "unix:uid", 1234);
		Files.setPosixFilePermissions(variables, PosixFilePermissions.fromString("rw-r-----"));
		command("--profile=debug", "up", "-d");
		ObjectNode draft = open();
		assertThat(plan(draft)).containsExactly("old keep", "side keep", "web keep");
		draft.withObjectProperty("files").put("web.env", "A=2\n").put("compose.yaml", services);
		assertThat(plan(draft)).containsExactly("side recreate", "web recreate", "old remove");
		up(draft);
		assertThat(variables).hasContent("A=2");
		assertThat(Lab.execute(List.of("stat", "-c", "%u %a", variables.toString())).strip()).isEqualTo("1234 640");
		Set<String> applied = await(30).until(LabTests::idsOfEngines, (ids) -> ids.size() == 3);
		command("up", "-d");
		assertThat(idsOfEngines()).isEqualTo(applied);
		assertThat(send("up", draft.deepCopy().put("onHost", false)).text()).contains("has its files in");
		Files.writeString(variables, "A=3\n");
		assertThat(send("up", draft).text()).contains("Somebody has changed web.env");
		assertThat(open().at("/files/web.env").asString()).isEqualTo("A=3\n");
		// the helper that read the folder goes by itself
		await(30).until(() -> idsOfEngines().equals(applied));
	}

	@Test
	void upWhenTheFolderIsFullKeepsAllItsFiles() throws IOException {
		try (SmallDisk disk = SmallDisk.at(this.folder)) {
			String services = "name: paged\nservices: {web: {%s, env_file: web.env}}\n".formatted(SLEEPER);
			Path compose = Files.writeString(this.folder.resolve("compose.yaml"), services);
			Path variables = Files.writeString(this.folder.resolve("web.env"), "A=1\n");
			command("up", "-d");
			// either file fits, but not both
			Path filler = disk.fill(8192);
			ObjectNode draft = open();
			String comment = "#".repeat(5000) + "\n";
			draft.withObjectProperty("files").put("compose.yaml", services + comment).put("web.env", "A=2\n" + comment);
			assertThat(send("up", draft).text()).contains("no space left", "has not changed");
			assertThat(compose).hasContent(services);
			assertThat(variables).hasContent("A=1");
			Files.delete(filler);
			up(draft);
			assertThat(variables).hasContent("A=2\n" + comment);
			assertThat(this.folder.toFile().list()).containsExactlyInAnyOrder("compose.yaml", "web.env",
					".dockermod-kept");
		}
	}

	@Test
	void upWhenAServiceFailsHasItsLogAndKeepsThePreviousFiles() {
		String services = """
				services:
				  job: {image: busybox, command: sh -c 'echo migrated; exit %d', network_mode: none}
				  web: {%s, healthcheck: {test: '%s', interval: 200ms, retries: 1, start_period: 1ms}, depends_on: {job: {condition: service_completed_successfully}}}
				""";
		ObjectNode good = draft("compose.yaml", services.formatted(0, SLEEPER, "true"));
		up(good);
		assertThat(send("up", edited("compose.yaml", services.formatted(0, SLEEPER, "echo sick; false"))).text())
			.contains("paged-web-1 has failed: its health check fails: sick");
		assertThat(send("up", edited("compose.yaml", services.formatted(3, SLEEPER, "true"))).text())
			.contains("paged-job-1 has failed: it ended with exit code 3. Its last lines:", "migrated");
		assertThat(node3.send("GET", PATH + "files").json().path("previous")).isEqualTo(good.path("files"));
		assertThat(send("up", edited("compose.yaml", services.formatted(0, SLEEPER, "true"))).text())
			.as("the rollbacks have left the good containers")
			.contains("{\"done\":true}")
			.doesNotContain("recreate");
		assertThat(node3.send("GET", PATH + "files").json().required("previous")).isEmpty();
	}

	@Test
	@Tag("release-variants")
	void upWhenItCannotReproduceTheProjectReplacesNothing() throws IOException {
		String services = """
				name: paged
				services:
				  web:
				    image: busybox
				    command: 'true'
				    network_mode: bridge
				    env_file: [{path: settings.conf, required: false}]
				    environment: [TOKEN, OLD=1]
				    volumes: ['data:/data']
				  side: {image: busybox, command: 'echo ${WORD:-none}', network_mode: none}
				volumes: {data: {labels: {kind: one}}}
				""";
		Files.writeString(this.folder.resolve("compose.yaml"), services);
		Files.writeString(this.folder.resolve("settings.conf"), "MODE=fast\n");
		Files.write(this.folder.resolve("site.db"), new byte[] { -1 });
		assertThat(Docker
			.other(lab.socket("node2"), "env", "TOKEN=hidden", "WORD=hidden", "docker", "compose", "-f",
					this.folder + "/compose.yaml", "up", "-d")
			.exit()).isZero();
		Set<String> before = lab.engine("node2").ids();
		ObjectNode draft = edited("compose.yaml",
				services.replace(", OLD=1", "")
					.replace("kind: one", "kind: two")
					.replace("'data:/data'", "'data:/data', './site.db:/db', './a.conf:/a', '.\\start.sh:/start'"));
		for (String verb : List.of("check", "up")) {
			assertThat(send(verb, draft).text())
				.contains("web would lose the variable TOKEN,", "started side with other settings", "variable WORD",
						"paged_data exists with other labels", "./a.conf, which is not", "write ./start.sh")
				.doesNotContain("hidden", "site.db");
			assertThat(send(verb, edited("compose.yaml", services.replace("bridge", "bridge\n    ports: ['8080:80']")))
				.text()).contains("port 8080, which is in use on node2");
		}
		assertThat(lab.engine("node2").ids()).containsAll(before);
		assertThat(this.folder.resolve("compose.yaml")).hasContent(services);
		up(draft.put("accept", true));
		assertThat(lab.engine("node2").get("/containers/paged-web-1/json").text()).contains("MODE=fast");
	}

	@Test
	void composeSeesNoFileVariableOrProgramOfTheHost() throws IOException {
		Path file = Files.writeString(this.folder.resolve("host.yaml"), "services: {a: {image: hidden}}");
		Map.of("services: {a: {image: x, env_file: " + file + "}}", "permission denied",
				"include: [" + "../".repeat(20) + file + "]", "permission denied",
				"services: {a: {extends: {file: " + file + ", service: a}}}", "permission denied",
				"services: {a: {image: '${DOCKERMOD_LAB_PART:?unset}'}}", "unset",
				"services: {a: {provider: {type: /bin/true}}}", "provider",
				"services: {a: {image: x, volumes: ['~/a:/a']}}", "write the whole path",
				"services: {a: {image: x, scale: 100000}}", "more than 500")
			.forEach((text,
					cause) -> assertThat(send("up", draft("compose.yaml", text)).json().path("error").asString(""))
						.as(text)
						.contains(cause));
	}

	@Test
	void checkWhenPastedTextHasATabNamesIt() {
		assertThat(send("check", draft("compose.yaml", "services:\n\ta: {}")).text())
			.contains("Line 2 of compose.yaml is indented with a tab");
	}

	@Test
	void checkWhenEnvFileEndsItsLinesWithCrNamesIt() {
		for (String variable : List.of("${B:?}", "${B:-unset}")) {
			String compose = "services: {a: {image: busybox, environment: {B: '" + variable + "'}}}";
			assertThat(send("check", draft("compose.yaml", compose, ".env", "A=1\rB=2\r")).text())
				.contains("Line 1 of .env ends with CR alone");
		}
	}

	@Test
	void composeHasTheRightsOfItsCaller() {
		Person ann = Person.of(node1, this.folder, "ann", "user");
		String draft = draft("compose.yaml",
				"services: {a: {%1$s}, b: {%1$s, privileged: true, depends_on: [a]}}".formatted(SLEEPER))
			.toString();
		assertThat(ann.send(node1, "POST", PATH + "up?node=node2", draft).text()).contains("\"error\"", "--privileged");
		assertThat(lab.engine("node2").get("/containers/paged-a-1/json").status()).isEqualTo(404);
		// the plan does not look at this setting, so the host refuses it
		assertThat(ann
			.send(node1, "POST", PATH + "up?node=node2", draft.replace("privileged: true", "ulimits: {rtprio: 1}"))
			.text()).contains("\"error\"", "rtprio");
		assertThat(lab.engine("node2")
			.get("/containers/paged-a-1/json")
			.json()
			.at("/Config/Labels/dockermod.owner")
			.asString()).isEqualTo("ann");
		assertThat(Person.of(node1, this.folder, "ben", "user")
			.send(node3, "GET", PATH + "files?node=node2", null)
			.json()
			.required("files")).isEmpty();
		assertThat(node2.send("POST", PATH + "down").text()).contains("ann has a project paged");
		assertThat(ann.send(node1, "DELETE", PATH + "files?node=node2", null).status()).isEqualTo(204);
	}

	private void command(String... words) {
		Docker compose = Docker.other(lab.socket("node2"),
				Stream.concat(Stream.of("docker", "compose", "-f", this.folder + "/compose.yaml"), Stream.of(words))
					.toArray(String[]::new));
		assertThat(compose.exit()).as(compose.output()).isZero();
	}

	private static ObjectNode draft(String... namesAndTexts) {
		ObjectNode draft = Http.JSON.createObjectNode();
		for (int i = 0; i < namesAndTexts.length; i += 2) {
			draft.withObjectProperty("files").put(namesAndTexts[i], namesAndTexts[i + 1]);
		}
		return draft;
	}

	private static ObjectNode open() {
		Answer opened = node3.send("GET", PATH + "files?node=node2");
		assertThat(opened.json().get("warnings")).as(opened.text()).isEmpty();
		return ((ObjectNode) opened.json()).retain("files", "versions", "onHost");
	}

	private static ObjectNode edited(String name, String text) {
		ObjectNode draft = open();
		draft.withObjectProperty("files").put(name, text);
		return draft;
	}

	private static Answer send(String verb, JsonNode draft) {
		return node1.send("POST", PATH + verb + "?node=node2", draft.toString());
	}

	private static void up(JsonNode draft) {
		assertThat(send("up", draft).text()).contains("Started", "{\"done\":true}");
	}

	private static List<String> plan(JsonNode draft) {
		Answer checked = send("check", draft);
		assertThat(checked.status()).as(checked.text()).isEqualTo(200);
		return checked.json()
			.path("services")
			.valueStream()
			.map((step) -> step.path("service").asString() + " " + step.path("action").asString())
			.toList();
	}

}
