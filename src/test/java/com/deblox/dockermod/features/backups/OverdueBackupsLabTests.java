package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.util.List;

import com.deblox.dockermod.lab.Dockermod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Data without a backup is a problem. The test shortens the 26 hours to a minute. */
@Tag("release-variants")
class OverdueBackupsLabTests extends AbstractRestoreLabTests {

	@Test
	void onlyAProjectWithDataThatNoLabelLeavesOutNeedsABackup() throws IOException {
		try {
			lab.run("restart", "node1", "--dockermod.backups.max-age=1m");
			awaitWhole();
			deploy(0, "node2", write("plainsite", 1, "services: {web: {image: busybox, IDLE}}"), "--from-checkout");
			deploy(0, "node2", write("cachesite", 1,
					"services: {web: {image: busybox, IDLE, volumes: [/d], labels: {dockermod.backup.leave: /d}}}"),
					"--from-checkout");
			deploy(0, "node2", write("datasite", 1, "services: {web: {image: busybox, IDLE, volumes: [/d]}}"),
					"--from-checkout");
			await(150).untilAsserted(() -> assertThat(overdue()).containsExactly("datasite"));
			assertThat(Dockermod.run(node1, "doctor").out()).contains("datasite has no recent backup");
			backUp("datasite");
			await(30).untilAsserted(() -> assertThat(overdue()).isEmpty());
		}
		finally {
			lab.run("restart", "node1");
			awaitWhole();
		}
	}

	private static List<String> overdue() {
		return node1.send("GET", "/cluster/problems")
			.json()
			.path("problems")
			.valueStream()
			.filter((problem) -> problem.path("kind").asString().equals("backup-overdue"))
			.map((problem) -> problem.path("project").asString(""))
			.filter((project) -> project.endsWith("site"))
			.toList();
	}

}
