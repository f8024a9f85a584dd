package com.deblox.dockermod.features.projectfiles;

import java.io.IOException;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.upgrade.AbstractUpgradeLabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A release copied the files of a project from the web UI. Its nodes get no mounts that
 * they would leave empty.
 */
@Tag("release-upgrade")
class MountedFilesUpgradeLabTests extends AbstractUpgradeLabTests {

	private static final String DONE = "{\"done\":true}";

	private static final String LEAVES = "environment: ['constraint:node==node3']";

	private static final String OLDER = "node3 has an older version of DockerMod";

	@Test
	void filesAreCopiesUntilEachHostThatMayGetThemIsUpgraded() throws IOException, InterruptedException {
		assumeTrue(Lab.hasLandlock());
		install(build("53790888"));
		assertThat(send("spread", "up", LEAVES)).contains(DONE);
		upgrade(node1);
		upgrade(node2);
		assertThat(send("spread", "check", LEAVES)).contains("\"keep\"");
		assertThat(send("spread", "up", LEAVES + ", read_only: true")).contains(OLDER).doesNotContain(DONE);
		assertThat(word("spread")).isEqualTo("one");
		assertThat(send("local", "up", "read_only: true")).contains(DONE);
		assertThat(MoveLab.ask(node1, MoveLab.order("project", "local", "node3")).text()).contains(OLDER);

		upgrade(node3);
		assertThat(send("spread", "up", LEAVES + ", read_only: true")).contains(DONE);
		assertThat(MoveLab.hostOf("spread-web-1")).isEqualTo("node3");
		assertThat(word("spread")).isEqualTo("one");
		MoveLab.move(node1, MoveLab.order("project", "local", "node3"));
		assertThat(word("local")).isEqualTo("one");
	}

	private static String send(String project, String verb, String settings) {
		String path = "/cluster/projects/" + project;
		ObjectNode draft = ((ObjectNode) node2.send("GET", path + "/files?node=node2").json()).retain("versions");
		draft.putObject("files")
			.put("word.txt", "one")
			.put("compose.yaml",
					"""
							services:
							  web: {image: busybox, command: sleep 1000, stop_signal: KILL, healthcheck: {test: "true", interval: 500ms},
							        secrets: [word], %s}
							secrets: {word: {file: word.txt}}
							networks: {default: {labels: {%s}}}
							"""
						.formatted(settings, settings.contains(LEAVES) ? "dockermod.placement: spread" : ""));
		return node2.send("POST", path + "/" + verb + "?node=node2", draft.toString()).text();
	}

	private static String word(String project) {
		return lab.docker("node1", "exec", project + "-web-1", "cat", "/run/secrets/word").output().strip();
	}

}
