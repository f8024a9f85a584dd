package com.deblox.dockermod.features.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Has a repository of backups, and lets the third host die. */
abstract class AbstractDeadHostLabTests extends LabTests {

	private static final String IDLE = "image: busybox, command: sleep 100000, stop_signal: KILL, restart: unless-stopped, healthcheck: {test: 'true', interval: 1s}";

	private static final String SPREAD = "networks: {default: {labels: {dockermod.placement: spread}}}";

	static final String POSTGRES = "postgres:17-alpine";

	private final List<String> purges = new ArrayList<>();

	@TempDir
	Path folder;

	@BeforeEach
	void prepare() {
		assumeTrue(Lab.hasLandlock());
		MoveLab.clear();
		MoveLab.forgetLostProjects();
		MoveLab.withRepository(this.folder, "restic init");
	}

	@AfterEach
	void clean() {
		repair();
		node1.send("POST", "/cluster/backups/nightly?expected=false");
		node1.send("POST", "/cluster/backups/successors", "{\"node3\": \"node3\"}");
		this.purges.forEach((path) -> await(90).untilAsserted(() -> {
			Answer answer = node1.send("POST", path);
			assertThat(answer.status()).as(answer.text()).isEqualTo(404);
		}));
		MoveLab.clear();
		lab.docker("node1", "rmi", POSTGRES);
	}

	void lose(String verb) {
		breaks(verb, "node3");
		await(90).until(() -> Stream.of(node1, node2).allMatch((node) -> node.stateOf("node3").equals("lost")));
	}

	DeployLab deploy(LabNode client, String name, String home, String compose) throws IOException {
		DeployLab project = new DeployLab(this.folder.resolve(name), client);
		this.purges
			.add("/cluster/projects/" + name + "/purge?volumes=true" + (client.equals(node1) ? "" : "&owner=ann"));
		project.write("compose.yaml", compose.replace("IDLE", IDLE).replace("SPREAD", SPREAD));
		project.deploy("--from-checkout", "--pull", "never", "--on", home);
		return project;
	}

	String run(int status, String words) {
		Dockermod command = Dockermod.run(node1, Map.of("RESTIC_REPOSITORY", this.folder + "/repository",
				"RESTIC_CACHE_DIR", this.folder + "/cache", "RESTIC_PASSWORD", "test"), words.split(" ", -1));
		assertThat(command.status()).as(command.toString()).isEqualTo(status);
		return command.out() + command.err();
	}

	static String problems(String kinds) {
		return node1.send("GET", "/cluster/problems")
			.json()
			.path("problems")
			.valueStream()
			.filter((one) -> one.path("kind").asString().matches(kinds))
			.map(JsonNode::toString)
			.collect(Collectors.joining());
	}

	static String sh(String container, String script) {
		return DeployLab.docker("exec", container, "sh", "-c", script);
	}

}
