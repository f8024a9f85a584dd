package com.deblox.dockermod.features.memory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Which containers of a project the kernel kills first. */
class OomScoreLabTests extends LabTests {

	private DeployLab shop;

	@BeforeEach
	void setUp(@TempDir Path folder) {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
	}

	@Test
	void serviceDoesNotShareTheScoreOfAnInitServiceWithItsImage() throws IOException {
		this.shop.write("compose.yaml", """
				services:
				  migrate: {image: busybox, command: 'true'}
				  web:
				    WEB
				    depends_on: {migrate: {condition: service_completed_successfully}}
				""");
		for (String start : List.of("of the whole project", "service by service")) {
			this.shop.deploy("--force-recreate");
			assertThat(scoreOf("migrate")).as(start).isEqualTo("1000");
			assertThat(scoreOf("web")).as(start).isEqualTo("0");
		}
	}

	@Test
	void onlyAOneOffBesideAReplicaLosesTheScoreOfItsService() throws IOException {
		this.shop.write("compose.yaml", """
				services:
				  web:
				    WEB
				    oom_score_adj: 200
				  report: {image: busybox, scale: 0, oom_score_adj: 300}
				  sweep: {image: busybox, scale: 0}
				""");
		this.shop.deploy();
		assertThat(scoreOfRun("web")).isEqualTo("1000");
		assertThat(scoreOfRun("report")).isEqualTo("300");
		assertThat(scoreOfRun("sweep")).isEqualTo("1000");
	}

	private static String scoreOf(String service) {
		String id = DeployLab
			.docker("ps", "-aq", "--filter", "label=com.docker.compose.project=shop", "--filter",
					"label=com.docker.compose.service=" + service)
			.strip();
		return DeployLab.docker("inspect", "-f", "{{.HostConfig.OomScoreAdj}}", id).strip();
	}

	private String scoreOfRun(String service) {
		return this.shop.run("run", "-p", "shop", service, "cat", "/proc/self/oom_score_adj").strip();
	}

}
