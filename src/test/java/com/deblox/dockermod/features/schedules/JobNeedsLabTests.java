package com.deblox.dockermod.features.schedules;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** A job works with a store, which looks like Redis 8: its image declares no volume. */
@Tag("release-variants")
class JobNeedsLabTests extends LabTests {

	private static final String FILE = """
			networks: {default: {labels: {dockermod.placement: spread}}}
			volumes: {data: }
			services:
			  store:
			    image: busybox
			    command: [sh, -c, 'touch /ok; sleep 1000', redis-server]
			    working_dir: /data
			    volumes: ['data:/data']
			    stop_signal: SIGKILL
			    healthcheck: {test: test -e /ok, interval: 1s, retries: 2}
			  report:
			    image: busybox
			    profiles: [jobs]
			    hostname: nightly
			    command: hostname
			    environment: ['constraint:node==node2']
			    depends_on: {store: {condition: service_healthy}}
			    labels: {dockermod.schedule: '${WHEN:-never}'}
			""";

	private DeployLab shop;

	@BeforeEach
	void write(@TempDir Path folder) throws IOException {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
		this.shop.write("compose.yaml", FILE);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
	}

	private static JsonNode runs() {
		return node1.send("GET", "/cluster/projects/shop/runs").json();
	}

	@Test
	void dueRunWaitsForItsStoreAndHasItsHostName() throws IOException {
		this.shop.write(".env", "WHEN='* * * * *'");
		assertThat(this.shop.deploy()).containsPattern("report +next run");
		DeployLab.docker("exec", "shop-store-1", "rm", "/ok");
		await(150)
			.untilAsserted(() -> assertThat(runs().findValuesAsString("waitsFor")).contains("store to be healthy"));
		List<String> before = runs().findValuesAsString("name");
		await(90).untilAsserted(() -> assertThat(runs().findValuesAsString("reason"))
			.contains("it waited in vain for store to be healthy"));
		DeployLab.docker("exec", "shop-store-1", "touch", "/ok");
		await(60).untilAsserted(() -> assertThat(runs().path("runs").valueStream())
			.anyMatch((run) -> run.path("state").asString().equals("succeeded")
					&& !before.contains(run.path("name").asString())));
		assertThat(this.shop.run("logs", "-p", "shop", "report")).contains("nightly");
	}

	@Test
	@Tag("release-variants")
	void dueRunWaitsForAReplicaThatHasCrashed() throws IOException {
		this.shop.write("compose.yaml",
				"""
						services:
						  web: {image: busybox, command: [sh, -c, 'until rm /crash; do sleep 1; done; exit 1'], stop_signal: SIGKILL}
						  report: {image: busybox, labels: {dockermod.schedule: '* * * * *'}}
						""");
		this.shop.deploy();
		DeployLab.docker("exec", "shop-web-1", "touch", "/crash");
		await(150).untilAsserted(() -> assertThat(runs().findValuesAsString("reason"))
			.contains("it waited in vain for the project's containers to start"));
		List<String> before = runs().findValuesAsString("name");
		DeployLab.docker("start", "shop-web-1");
		await(45).untilAsserted(() -> assertThat(runs().path("runs").valueStream())
			.anyMatch((run) -> run.path("state").asString().equals("succeeded")
					&& !before.contains(run.path("name").asString())));
	}

	@Test
	void backupWaitsForARunOnAnotherHost() throws IOException {
		this.shop.write("compose.override.yaml", "services: {store: {environment: ['constraint:node==node1']}}");
		this.shop.deploy();
		String run = this.shop
			.run("run", "-p", "shop", "-d", "report", "sh", "-c", "until [ -e /end ]; do sleep 0.2; done")
			.strip();
		Supplier<String> start = () -> DeployLab.docker("inspect", "-f", "{{.State.StartedAt}}", "shop-store-1");
		String before = start.get();
		Path folder = this.shop.folder().resolveSibling("");
		assertThat(Dockermod.run(node3, "backups", "create", "shop", "--stop", "--dry-run").err())
			.contains("while " + run + " runs");
		assertThat(node3.send("GET", "/cluster/backups").json().path("withRuns").findValuesAsString("name"))
			.containsExactly("shop");
		Process backup = Dockermod.start(node3, folder.resolve("out"), folder.resolve("err"), "backups", "create",
				"shop", "--stop", "-o", folder + "/shop.tar");
		try {
			await(60)
				.untilAsserted(() -> assertThat(folder.resolve("err")).content().contains("for the end of " + run));
			assertThat(start.get()).isEqualTo(before);
			DeployLab.docker("exec", "-d", run, "touch", "/end");
			assertThat(backup.onExit()).succeedsWithin(Duration.ofMinutes(2))
				.extracting(Process::exitValue)
				.isEqualTo(0);
		}
		finally {
			backup.destroyForcibly();
		}
		assertThat(start.get()).isNotEqualTo(before);
		assertThat(runs().at("/runs/0/state").asString()).isEqualTo("succeeded");
	}

	@Test
	void removalKeepsTheNetworkThatAnotherProjectsJobNeeds() throws IOException {
		this.shop.write("compose.yaml", "services: {web: {image: busybox, command: sleep 1000, stop_signal: SIGKILL}}");
		this.shop.deploy();
		DeployLab reports = new DeployLab(this.shop.folder().resolveSibling("reports"), node1);
		reports.write("compose.yaml", """
				services: {count: {image: busybox, labels: {dockermod.schedule: '@yearly'}}}
				networks: {default: {name: shop_default, external: true}}
				""");
		try {
			reports.deploy();
			assertThat(this.shop.run("projects", "remove", "shop")).contains("The network shop_default stays");
			assertThat(reports.run("run", "-p", "reports", "count", "echo", "counted")).contains("counted");
		}
		finally {
			Dockermod.run(node1, "projects", "purge", "reports", "--yes");
		}
		this.shop.run("projects", "remove", "shop");
		assertThat(DeployLab.docker("network", "ls")).doesNotContain("shop_default");
	}

	@Test
	void oneOffCannotWriteTheFilesOfTheStore() {
		this.shop.deploy();
		String run = this.shop.run("run", "-p", "shop", "-d", "store", "touch", "/data/second").strip();
		await(60).untilAsserted(() -> assertThat(this.shop.run("logs", run)).contains("Read-only"));
	}

	@Test
	void mistakeInAServiceWithAProfileGetsTheMessageOfCompose() throws IOException {
		this.shop.write("compose.yaml", FILE + "    volumes: ['typo:/out']\n");
		assertThat(this.shop.tryDeploy().err()).contains("undefined volume typo").doesNotContain("version");
		this.shop.write("compose.yaml", FILE + "  task: {image: busybox, profiles: [tasks], volumes: ['typo:/out']}\n");
		this.shop.deploy();
		assertThat(Dockermod.run(node1, "run", "-p", "shop", "-d", "task").err()).contains("undefined volume typo");
	}

	@Test
	void purgeNamesTheRecordsThatAnotherHomeKeeps() throws IOException {
		this.shop.write("compose.yaml", "services: {web: {image: busybox, command: sleep 1000, stop_signal: SIGKILL}}");
		this.shop.deploy("--from-checkout", "--on", "node2");
		this.shop.run("projects", "remove", "shop");
		MoveLab.onDaemon("node3", "compose --project-directory " + this.shop.folder() + " up -d");
		await(30)
			.untilAsserted(() -> assertThat(this.shop.run("projects", "purge", "shop", "--on", "node3", "--dry-run"))
				.containsPattern("keep +history .*--on node2"));
	}

}
