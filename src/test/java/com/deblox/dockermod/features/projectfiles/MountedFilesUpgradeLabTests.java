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
 * A release copied the files of a project from the web UI. The copies stay until the next
 * deploy.
 */
@Tag("release-upgrade")
class MountedFilesUpgradeLabTests extends AbstractUpgradeLabTests {

	private static final String DONE = "{\"done\":true}";

	private static final String LEAVES = "environment: ['constraint:node==node3']";

	@Test
	void filesAreCopiesUntilTheFirstDeployAfterTheUpgrade() throws IOException, InterruptedException {
		assumeTrue(Lab.hasLandlock());
		install(build("53790888"));
		assertThat(deploy(LEAVES)).contains(DONE);
		upgradeAll();
		assertThat(word()).isEqualTo("one");
		assertThat(deploy(LEAVES + ", read_only: true")).contains(DONE);
		assertThat(MoveLab.hostOf("spread-web-1")).isEqualTo("node3");
		assertThat(word()).isEqualTo("one");
	}

	private static String deploy(String settings) {
		String path = "/cluster/projects/spread";
		ObjectNode draft = ((ObjectNode) node2.send("GET", path + "/files?node=node2").json()).retain("versions");
		draft.putObject("files")
			.put("word.txt", "one")
			.put("compose.yaml",
					"""
							services:
							  web: {image: busybox, command: sleep 1000, stop_signal: KILL, healthcheck: {test: "true", interval: 500ms},
							        secrets: [word], %s}
							secrets: {word: {file: word.txt}}
							networks: {default: {labels: {dockermod.placement: spread}}}
							"""
						.formatted(settings));
		return node2.send("POST", path + "/up?node=node2", draft.toString()).text();
	}

	private static String word() {
		return lab.docker("node1", "exec", "spread-web-1", "cat", "/run/secrets/word").output().strip();
	}

}
