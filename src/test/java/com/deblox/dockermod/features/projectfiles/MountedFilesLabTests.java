package com.deblox.dockermod.features.projectfiles;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The files of a project from the web UI are mounts on each host that gets its
 * containers.
 */
class MountedFilesLabTests extends LabTests {

	private static final String PATH = "/cluster/projects/mounted/";

	private static final String DONE = "{\"done\":true}";

	private static final String VOLUME = "mounted_dockermod-files";

	private static final String WEB = "mounted-web-1";

	/** No copy could stand for these mounts. */
	private static final String COMMON = """
			x-web: &web
			  image: busybox
			  command: sleep 1000
			  stop_signal: KILL
			  restart: always
			  healthcheck: {test: "true", interval: 500ms}
			  read_only: true
			  tmpfs: [/run]
			  secrets: [{source: word, uid: "70", mode: 0440}]
			  volumes: ['./hosts:/etc/hosts:ro']
			secrets: {word: {file: word.txt}}
			""";

	private static final String SPREAD = "networks: {default: {labels: {dockermod.placement: spread}}}\n";

	@TempDir
	private Path folder;

	/** The user who owns the project, or {@code null} for an administrator. */
	private @Nullable Person user;

	@BeforeAll
	static void needSandbox() {
		assumeTrue(Lab.hasLandlock());
	}

	@AfterEach
	void clean() {
		repair();
		FailoverLab.clear();
		MoveLab.clear();
		Lab.NODES.forEach((node) -> await(30).until(() -> send("DELETE", "files?node=" + node, null).status() == 204));
	}

	@Test
	@Tag("release-outages")
	void filesOfAUserOutlastAFailoverAfterAFailedApply() {
		this.user = Person.of(node1, this.folder, "ann", "user");
		String services = "services: {web: {<<: *web, environment: ['%s']}}".formatted(FailoverLab.SIMPLE);
		assertThat(up("node2", services, "one")).contains(DONE);
		assertThat(send("DELETE", "files?node=node2", null).text()).contains("remove the project first");
		// the container keeps a text that the project no longer has
		for (String word : List.of("two", "three")) {
			assertThat(up("node2", services.replace("*web,", "*web, image: 'localhost:1/none',"), word))
				.doesNotContain(DONE);
		}

		breaks("kill-host", "node2");
		awaitFiles(WEB, "one");
		String host = lab.docker("node1", "inspect", "-f", "{{.Node.Name}}", WEB).output().strip();
		assertThat(host).isNotEqualTo("node2");
		await(30).untilAsserted(() -> assertThat(send("GET", "files", null).text()).contains("three"));
		assertThat(up(host, services, "four")).contains(DONE);
		awaitFiles(WEB, "four");

		lab.run("start-host", "node2");
		awaitWhole();
		await(60).until(() -> MoveLab.containers("node2").isEmpty());
		assertThat(send("POST", "down", null).text()).contains(DONE);
		Lab.NODES.forEach((node) -> assertThat(MoveLab.volumes(node)).isEmpty());
	}

	@Test
	@Tag("release-outages")
	void filesOfAnotherOwnerOutlastARebootAnUpdateAndAMove() {
		Person ben = Person.of(node1, this.folder, "ben", "user");
		assertThat(
				up("node2", "services: {web: {<<: *web, network_mode: none, labels: {dockermod.owner: ben}}}", "one"))
			.contains(DONE);
		breaks("kill-host", "node2");
		lab.run("start-host", "node2");
		awaitWhole();
		awaitFiles(WEB, "one");
		assertThat(ben.send(node1, "POST", "/cluster/updates?container=" + WEB, "{\"env\": {\"A\": \"1\"}}").text())
			.contains("\"updated\"");
		MoveLab.move(node1, MoveLab.order("project", "mounted", "node3"));
		assertThat(MoveLab.hostOf(WEB)).isEqualTo("node3");
		awaitFiles(WEB, "one");
		assertThat(MoveLab.volumes("node2")).isEmpty();
	}

	@Test
	@Tag("release-variants")
	void filesOfAUserReachEachHostOfAProjectThatSpansThem() {
		this.user = Person.of(node1, this.folder, "ann", "user");
		String services = SPREAD
				+ """
						services:
						  web: {<<: *web, scale: 3}
						  job: {<<: *web, environment: ['constraint:node==node3'], volumes: ['./hosts:/etc/hosts:ro', './state:/state']}
						""";
		assertThat(up("node2", services, "one")).contains("job may write to", "Nothing has changed");
		for (String word : List.of("one", "two")) {
			assertThat(up("node2", services, word, "unsaved-writes")).contains(DONE);
			for (String node : Lab.NODES) {
				assertThat(MoveLab.containers(node)).isNotEmpty().allSatisfy((name) -> awaitFiles(name, word));
			}
		}
		assertThat(MoveLab.hostOf("mounted-job-1")).isEqualTo("node3");
		assertThat(exec("mounted-job-1", "echo written >/state; cat /state")).isEqualTo("written");

		assertThat(node1.send("POST", "/cluster/backups?live=true", "{\"project\": \"mounted\"}").text())
			.contains(VOLUME, "-word.txt", "\"complete\" : true");

		MoveLab.move(node1, MoveLab.order("project", "mounted", "node3").put("from", "node1"));
		assertThat(MoveLab.containers("node3")).hasSize(3).allSatisfy((name) -> awaitFiles(name, "two"));
		assertThat(MoveLab.volumes("node1")).isEmpty();
		assertThat(send("POST", "down", null).text()).contains("node3/" + VOLUME + "  Removed", DONE);
		Lab.NODES.forEach((node) -> assertThat(MoveLab.volumes(node)).isEmpty());
	}

	@Test
	@Tag("release-variants")
	void backupWhenTheHomeRunsNoContainerHasTheFiles() {
		assertThat(up("node2", SPREAD + "services: {web: {<<: *web, environment: ['constraint:node==node1']}}",
				"kept-word"))
			.contains(DONE);
		assertThat(node3.send("POST", "/cluster/backups?stop=true", "{\"project\": \"mounted\"}").text())
			.contains("kept-word", "\"complete\" : true");
		awaitFiles(WEB, "kept-word");
	}

	private String up(String node, String services, String word, String... accepted) {
		ObjectNode draft = ((ObjectNode) send("GET", "files?node=" + node, null).json()).retain("versions");
		draft.putObject("files")
			.put("compose.yaml", COMMON + services)
			.put("word.txt", word)
			.put("hosts", " hosts ")
			.put("state", "");
		Stream.of(accepted).forEach((kind) -> draft.withArray("accept").add(kind));
		return send("POST", "up?node=" + node, draft.toString()).text();
	}

	private Answer send(String method, String verb, @Nullable String body) {
		return (this.user != null) ? this.user.send(node1, method, PATH + verb, body)
				: (body != null) ? node1.send(method, PATH + verb, body) : node1.send(method, PATH + verb);
	}

	private static void awaitFiles(String container, String word) {
		FailoverLab.await(120)
			.untilAsserted(() -> assertThat(
					exec(container, "cat /run/secrets/word /etc/hosts; stat -c %u:%a /run/secrets/word"))
				.isEqualTo(word + " hosts 70:440"));
	}

	private static String exec(String container, String script) {
		return lab.docker("node1", "exec", container, "sh", "-c", script).output().strip();
	}

}
