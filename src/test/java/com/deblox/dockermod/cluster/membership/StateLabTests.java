package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a node keeps on its disk.
 */
class StateLabTests extends LabTests {

	@Test
	void nodeWhenItCannotWriteItsStateHasAProblemAndWritesItLater() throws IOException {
		Path state = lab.folder().resolve("node3");
		Path revoked = state.resolve("revoked-tokens");
		String id = node1.send("POST", "/cluster/tokens", "{\"name\": \"unsaved\", \"role\": \"admin\"}")
			.json()
			.path("id")
			.asString();
		// a folder in the place of the temporary file also stops root
		Path obstacle = await(30).ignoreExceptions()
			.until(() -> Files.createDirectory(state.resolve("revoked-tokens.new")), Files::isDirectory);
		try {
			node1.send("DELETE", "/cluster/tokens/" + id);
			assertThat(HostLab.awaitProblem(node1, "state-unsaved")).contains("node3 cannot write " + revoked);
			assertThat(HostLab.doctor(node2)).contains("node3 cannot write " + revoked);
		}
		finally {
			Files.delete(obstacle);
		}
		await(30).until(() -> HostLab.problems(node1, "state-unsaved").isEmpty());
		assertThat(revoked).content().contains(id);
	}

	@Test
	@Tag("release-outages")
	void drainsAndNamesSurviveAPowerCutOfAllHosts() throws IOException {
		assertThat(lab
			.docker("node3", "run", "-d", "--name", "real-db", "-v", "real-data:/data", "-e", "constraint:node==node3",
					"busybox", "sleep", "1000")
			.exit()).isZero();
		await(30).until(() -> node1.send("GET", "/cluster/containers?state=running").text().contains("real-db"));
		Path file = lab.folder().resolve("node1/other-hosts");
		String before = Files.readString(file);
		node1.send("POST", "/cluster/nodes/node2/drain");
		try {
			await(30).until(() -> !Files.readString(file).equals(before));
			Lab.NODES.forEach((node) -> breaks("kill-host", node));
			lab.run("start-host", "node1");
			lab.run("start-host", "node2");
			await(60).until(() -> node2.stateOf("node1").equals("up") && node1.stateOf("node2").equals("up"));
			assertThat(node2.send("GET", "/cluster/nodes/node2").json().path("draining").asBoolean()).isTrue();
			assertThat(lab.docker("node2", "create", "--name", "real-db", "busybox").output()).contains("node3",
					"lost");
			assertThat(lab.docker("node2", "create", "-v", "real-data:/data", "busybox").output()).contains("node3",
					"lost");
			assertThat(lab.docker("node2", "ps", "-a").output())
				.containsPattern("Host Down \\(node3 is lost\\) +real-db");
			assertThat(Dockermod.run(node1, "ps").out()).containsPattern("real-db .* host lost");
		}
		finally {
			repair();
			node1.send("POST", "/cluster/nodes/node2/undrain");
		}
		await(30).untilAsserted(
				() -> assertThat(lab.docker("node2", "ps", "-a").output()).containsPattern("Exited .* real-db"));
		lab.docker("node1", "rm", "real-db");
		lab.docker("node1", "volume", "rm", "real-data");
	}

}
