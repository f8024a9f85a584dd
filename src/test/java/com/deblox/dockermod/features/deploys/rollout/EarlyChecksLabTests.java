package com.deblox.dockermod.features.deploys.rollout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A deploy waits for the application. An interval of an hour shows that it does not wait
 * for Docker's usual check.
 */
@Tag("release-variants")
class EarlyChecksLabTests extends LabTests {

	private static final String FILE = """
			services:
			  web:
			    image: early-checks
			    command: [sh, -c, 'touch /ok; until [ -e /seen ]; do sleep 0.2; done; ${THEN:-true}; sleep 1000']
			    stop_signal: SIGKILL
			""";

	private DeployLab shop;

	@BeforeEach
	void setUp(@TempDir Path folder) throws IOException {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
		this.shop.write("compose.yaml", FILE);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
		lab.docker("node1", "rmi", "early-checks");
	}

	@Test
	void earlyChecksReplaceNothingAndFollowTheImage() throws IOException {
		build("--interval=1h");
		composeUp();
		assertThat(times()).isEqualTo("3600 0 0");
		this.shop.deploy("--force-recreate");
		assertThat(times()).isEqualTo("3600 3600 5");
		List<String> deployed = DeployLab.containers();
		composeUp();
		this.shop.deploy();
		assertThat(DeployLab.containers()).isEqualTo(deployed);

		build("--interval=2h --start-period=1m");
		this.shop.run("update", "shop-web-1");
		assertThat(times()).isEqualTo("7200 60 0.5");
		this.shop.run("move", "shop", host().equals("node3") ? "node2" : "node3");
		assertThat(times()).isEqualTo("7200 60 0.5");
	}

	@Test
	void versionThatExitsAfterItsFirstCheckIsRolledBack() throws IOException {
		build("--interval=1h");
		this.shop.deploy();
		List<String> before = DeployLab.containers();
		assertThat(fail("sleep 4; exit 3")).contains("exit code 3").doesNotContain("Stopping the old one");
		this.shop.write("compose.yaml", FILE + "    deploy: {update_config: {order: stop-first}}\n");
		assertThat(fail("sleep 4; exit 0")).contains("exit code 0", "Starting the old one");
		assertThat(DeployLab.containers()).isEqualTo(before);
	}

	@Test
	void containerWithoutEarlyChecksStaysAndOutlastsAVersionThatPassesOnlyOnce() throws IOException {
		build("--interval=5s --retries=1");
		composeUp();
		List<String> before = DeployLab.containers();
		this.shop.deploy();
		assertThat(fail("rm /ok")).contains("its health check fails");
		assertThat(DeployLab.containers()).isEqualTo(before);
		assertThat(times()).isEqualTo("5 0 0");

		this.shop.write(".env", "");
		this.shop.write("compose.yaml", FILE + "    healthcheck: {start_period: 5s, start_interval: 5s}\n");
		this.shop.deploy();
		assertThat(times()).isEqualTo("5 5 5");
	}

	@Test
	void serviceThatWaitsForNewDataDoesNotMeetATemporaryServer() throws IOException {
		String pair = """
				  db#:
				    image: busybox
				    command: sleep 1000
				    stop_signal: SIGKILL
				    volumes: [/data]
				    healthcheck: {test: '[ ! -e /seen ] || touch /data/checked-again; touch /seen', interval: 1h}
				  app#:
				    image: busybox
				    command: [sh, -c, 'test -e /data/checked-again && sleep 1000']
				    stop_signal: SIGKILL
				    volumes_from: [db#]
				    depends_on: {db#: {condition: service_healthy}}
				""";
		String first = "services:\n" + pair.replace("#", "1");
		for (String file : List.of(first, first + pair.replace("#", "2"))) {
			this.shop.write("compose.yaml", file);
			this.shop.deploy();
		}
		assertThat(DeployLab.containers()).hasSize(4).allMatch((one) -> one.endsWith("running"));
	}

	@Test
	void firstStartOnEmptyStorageGetsNoCheckBeforeComposeWould() throws IOException {
		this.shop.write("compose.yaml",
				"""
						services:
						  web:
						    image: busybox
						    command: [sh, -c, '[ -e /data/ready ] || { sleep 16; [ ! -e /data/cookie ] && touch /data/ready; } && sleep 1000']
						    stop_signal: SIGKILL
						    volumes: ['data:/data', /more]
						    healthcheck: {test: touch /data/cookie}
						  migrate:
						    image: busybox
						    command: test -e /data/ready
						    volumes: ['data:/data']
						    depends_on: {web: {condition: service_healthy}}
						volumes: {data: }
						""");
		this.shop.deploy();
		assertThat(times()).isEqualTo("0 0 0");
		this.shop.deploy("--force-recreate");
		assertThat(times()).startsWith("0 30 ");
	}

	private String fail(String command) throws IOException {
		this.shop.write(".env", "THEN='" + command + "'\n");
		Dockermod deploy = this.shop.tryDeploy();
		assertThat(deploy.status()).as(deploy.toString()).isOne();
		return deploy.toString();
	}

	private void build(String options) throws IOException {
		this.shop.write("Dockerfile", "FROM busybox\nHEALTHCHECK " + options + " CMD test -e /ok && touch /seen\n");
		DeployLab.docker("build", "-t", "early-checks", this.shop.folder().toString());
	}

	private void composeUp() {
		DeployLab.docker("compose", "--project-directory", this.shop.folder().toString(), "up", "-d");
	}

	private static String host() {
		return DeployLab.docker("inspect", "-f", "{{index .Config.Labels \"dockermod.home\"}}", "shop-web-1");
	}

	/** Returns the interval, the start period and the start interval, in seconds. */
	private static String times() {
		JsonNode check = JsonMapper.shared()
			.readTree(DeployLab.docker("inspect", "shop-web-1"))
			.at("/0/Config/Healthcheck");
		return Stream.of("Interval", "StartPeriod", "StartInterval")
			.map((field) -> String.valueOf(check.path(field).asLong(0) / 1e9).replace(".0", ""))
			.collect(Collectors.joining(" "));
	}

}
