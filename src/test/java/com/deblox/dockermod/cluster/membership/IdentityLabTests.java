package com.deblox.dockermod.cluster.membership;

import java.time.Duration;

import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No node serves under the name of another one, with the daemon of another one, or
 * without the secret.
 */
class IdentityLabTests extends LabTests {

	@Test
	@Tag("release-outages")
	void startWhenNodeNameIsTakenServesNothing() {
		breaks("stop", "node3");
		await(30).until(() -> node1.stateOf("node3").equals("lost"));
		lab.run("start", "node3", "--no-wait", "--dockermod.node.name=node1");
		refuses("its name, node1, is that of the node at 10.");
		assertThat(node1.action("list-containers").status()).isEqualTo(200);
		assertThat(node2.stateOf("node1")).isEqualTo("up");
	}

	@Test
	@Tag("release-variants")
	void startWhenDaemonHasANodeServesNothing() {
		String id = node1.create("dockerInstance", "node2");
		breaks("stop", "node3");
		await(30).until(() -> node1.stateOf("node3").equals("lost"));
		assertThat(node1.action("unregister", "hostname", "node3").status()).isEqualTo(204);
		lab.run("start", "node3", "--no-wait",
				"--dockermod.docker.host=" + lab.engine("node2").uri().replace("http://", "tcp://"));
		refuses("is that of node2 at 10.");
		await(30).untilAsserted(() -> assertThat(node1.list().body().findValuesAsString("Id")).containsExactly(id));
		assertThat(node1.action("inspect-container", "id", id).json().path("dockerInstance").asString())
			.isEqualTo("node2");
	}

	@Test
	@Tag("release-variants")
	void startWhenTheClusterHasAnotherSecretEndsWithASentence() {
		breaks("stop", "node3");
		await(30).until(() -> node1.stateOf("node3").equals("lost"));
		lab.run("start", "node3", "--no-wait", "--dockermod.security.secret=quite-another-secret-of-someone",
				"--dockermod.security.secret-file=");
		await(60).pollInterval(Duration.ofSeconds(1))
			.until(() -> lab.run("logs", "node3", "-n20")
				.contains("This node was not let into the cluster: The node at "));
		assertThat(lab.run("logs", "node3", "-n20").strip())
			.endsWith("has another secret than this node: give both the same dockermod.security.secret");
		assertThat(node1.stateOf("node3")).isEqualTo("lost");
	}

	/** The node runs under a wrong identity, which the lab does not detect as broken. */
	@AfterEach
	void stopTheImpostor() {
		lab.run("stop", "node3");
	}

	private static void refuses(String sentence) {
		await(60).ignoreExceptions().untilAsserted(() -> {
			Answer refused = node3.action("list-containers");
			assertThat(refused.status()).isEqualTo(409);
			assertThat(refused.error()).contains("This node does not serve").contains(sentence);
		});
		assertThat(node3.action("create-container", "template", "test").status()).isEqualTo(409);
		assertThat(node3.action("list-nodes").status()).isEqualTo(409);
	}

}
