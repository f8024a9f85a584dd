package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node cannot write its state for a while.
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

}
