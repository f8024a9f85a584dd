package com.deblox.dockermod.docs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@code script/cluster demo}, the first command of README.
 */
class DemoLabTests extends LabTests {

	@Test
	void demoDeploysRollsBackAndFailsOverWithoutAFailedRequestAndLeavesNothing() throws Exception {
		breaks("env");
		List<String> images = images();
		String output = lab.run("demo");
		Files.writeString(Files.createDirectories(Path.of("target/page-outputs")).resolve("demo.out"), output);
		String[] steps = output.split("\n== ");
		assertThat(steps).as(output).hasSize(6);
		assertThat(steps[1]).contains("$ VERSION=1 dockermod deploy", "node2", "node3");
		assertThat(steps[2]).containsPattern("\\d+ version 1\n +\\d+ version 2\n");
		assertThat(steps[3]).contains("The deploy is rolled back").containsPattern("\\d+ version 2\n");
		assertThat(steps[4]).contains("$ script/cluster kill-host node3").containsPattern("\\d+ version 2\n");
		assertThat(steps[5]).containsPattern("has sent \\d{2,} requests, and 0 of them failed");
		awaitWhole();
		for (String list : List.of("/containers/json?all=true", "/volumes", "/networks", "/cluster/projects")) {
			await(30).untilAsserted(() -> assertThat(node1.send("GET", list).text()).doesNotContain("lab-demo"));
		}
		assertThat(images()).isEqualTo(images);
	}

	private static List<String> images() {
		return Lab.NODES.stream()
			.flatMap((node) -> Lab
				.execute(List.of("docker", "-H", lab.engineSocket(node), "images", "--format",
						node + " {{.Repository}}:{{.Tag}}"))
				.lines())
			.sorted()
			.toList();
	}

}
