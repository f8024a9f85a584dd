package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.core.recreation.AbstractRecreationLabTests;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An update that fails leaves the old container, and names its cause.
 */
class FailedUpdatesLabTests extends AbstractRecreationLabTests {

	@Test
	void badImageIsAProblemUntilSomebodyActs() throws IOException {
		Person alice = Person.of(node1, this.folder, "alice", "user");
		Person bob = Person.of(node1, this.folder, "bob", "user");
		for (String name : List.of("api", "app")) {
			build("node1", "kept-" + name, "FROM busybox\nCMD sleep 3000");
			OverlayLab.done(alice.docker(node1, ("run -d --name " + name + QUICK + "kept-" + name).split(" +", -1)));
		}
		build("node1", "kept-api", "FROM busybox\nCMD echo no database; exit 3");
		build("node1", "kept-app", "FROM busybox\nCMD sleep 4000");

		assertThat(alice.send(node2, "POST", "/cluster/updates?container=api&container=app", "{\"keepGoing\": true}")
			.text()).containsSubsequence("\"failed\"", "no database", "\"updated\"");
		await(30).untilAsserted(() -> assertThat(alice.send(node3, "GET", "/cluster/problems", "").text())
			.contains("update-failed", "no database"));
		assertThat(bob.send(node3, "GET", "/cluster/problems", "").text()).doesNotContain("update-failed");

		assertThat(alice
			.send(node2, "POST", "/cluster/updates?container=api", "{\"env\": {\"A\": \"1\"}, \"keepImage\": true}")
			.text()).contains("\"updated\"");
		assertThat(node3.send("GET", "/cluster/problems").text()).doesNotContain("update-failed");
		assertThat(failureOf("api")).contains("no database");
		build("node1", "kept-api", "FROM busybox\nCMD sleep 5000");
		await(30).untilAsserted(() -> assertThat(failureOf("api")).isEmpty());
	}

	@Test
	@Tag("release-variants")
	void fullDiskStopsNothingAndIsNamed() {
		Path root = Path.of(MoveLab.onDaemon("node1", "info -f {{.DockerRootDir}}"));
		String containers = root.resolve("containers").toString();
		Lab.execute(List.of("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", containers));
		try {
			runOn("node1", true, "run -d --name web" + QUICK + "busybox sleep 3000");
			JsonNode before = inspect("web");
			Lab.execute(List.of("sh", "-c", "cat /dev/zero >" + containers + "/filler || true"));
			assertThat(node2.action("update-container", "id", "web", "env", Map.of("A", "1")).text())
				.contains("The disk of " + root + " on node1 is full");
			assertThat(inspect("web").at("/State/StartedAt")).isEqualTo(before.at("/State/StartedAt"));
			assertThat(MoveLab.containers("node1")).containsExactly("web");
		}
		finally {
			Lab.execute(List.of("rm", "-f", containers + "/filler"));
			removeContainers();
			Lab.execute(List.of("umount", "--lazy", containers));
		}
	}

	private static String failureOf(String name) {
		JsonNode version = node3.send("GET", "/cluster/updates?container=" + name).json().at("/images/0");
		assertThat(version.path("status").asString()).isEqualTo("outdated");
		return version.path("failure").asString("");
	}

}
