package com.deblox.dockermod.features.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Has a real git server with the project shop. */
abstract class AbstractGitLabTests extends LabTests {

	static final String COMPOSE = """
			services:
			  web:
			    image: busybox
			    command: [sh, -c, 'sleep 1000']
			    stop_signal: SIGKILL
			    volumes: ['./page:/page:ro']
			    healthcheck: {test: '! grep bad /page', interval: 700ms, retries: 2, start_period: 1ms}
			""";

	static final String IDLE = "image: busybox, command: sleep 1000, stop_signal: KILL, healthcheck: {test: 'true', interval: 1s}";

	@TempDir
	Path folder;

	GitServer server;

	@BeforeEach
	void serve() throws IOException {
		// other classes leave logs of a project with this name
		purge();
		this.server = GitServer.forLab(this.folder);
		Files.writeString(this.server.file("app/compose.yaml"), COMPOSE);
	}

	@AfterEach
	void clean() {
		this.server.close();
		repair();
		purge();
	}

	private static void purge() {
		for (String owner : List.of("-", "alice")) {
			node1.send("DELETE", "/cluster/git/shop?owner=" + owner);
			Dockermod.run(node1, "projects", "purge", "shop", "--owner", owner, "--volumes", "--yes");
		}
	}

	void connect(String home) throws IOException {
		this.server.push("app/page", "one");
		run(1, "git", "connect", this.server.serveSsh(), "--path", "app", "--on", home);
		assertThat(run(1, "projects", "purge").err()).contains("git disconnect");
		this.server.allow(branch().path("deployKey").asString());
		run(0, "git", "check");
	}

	static void awaitDeploy(String commit) {
		await(150).untilAsserted(() -> assertThat(run(0, "git", "check").out()).contains(commit));
	}

	static Dockermod run(int status, String... words) {
		Dockermod result = Dockermod.run(node1,
				Stream.concat(Stream.of(words), Stream.of("-p", "shop")).toArray(String[]::new));
		assertThat(result.status()).as(result.toString()).isEqualTo(status);
		return result;
	}

	static JsonNode branch() {
		return node1.send("GET", "/cluster/git").json().at("/branches/0");
	}

	static JsonNode problem(String kind) {
		return node1.send("GET", "/cluster/problems")
			.json()
			.path("problems")
			.valueStream()
			.filter((one) -> one.path("kind").asString().equals(kind)
					&& one.path("project").asString("").equals("shop"))
			.findFirst()
			.orElse(MissingNode.getInstance());
	}

	static String inWeb(String command) {
		return DeployLab.docker("exec", "shop-web-1", "sh", "-c", command);
	}

}
