package com.deblox.dockermod.features.schedules;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A label runs a service each minute. */
class ScheduleLabTests extends LabTests {

	@TempDir
	Path folder;

	private LabNode client = node1;

	@AfterEach
	void clean() {
		repair();

		shop().clean();
	}

	private DeployLab shop() {
		return new DeployLab(this.folder.resolve("shop"), this.client);
	}

	private void write(String jobs) throws IOException {
		shop().write("compose.yaml", "services:\n  web:\n    WEB\n    environment: {V: replica}\n" + jobs);
	}

	private JsonNode runs() {
		return this.client.send("GET", "/cluster/projects/shop/runs").json();
	}

	private JsonNode awaitRun(String service, String state, String hosts) {
		Predicate<JsonNode> matches = (run) -> run.path("service").asString().equals(service)
				&& run.path("state").asString().equals(state) && run.path("dockerInstance").asString().matches(hosts);
		await(150).untilAsserted(() -> assertThat(runs().path("runs").valueStream()).anyMatch(matches));
		return runs().path("runs").valueStream().filter(matches).findFirst().orElseThrow();
	}

	@Test
	void scheduleOfAUserRunsAndReportsItsFailure() throws IOException {
		this.client = new LabNode("node1", node1.uri(), Person.of(node1, this.folder, "ann", "user").token());
		write("  report: {image: busybox, labels: {dockermod.schedule: 0 3 30 2 *}}");
		assertThat(shop().tryDeploy().err()).contains("name a day that exists");
		write("""
				  report: {image: busybox, profiles: [jobs], command: wget -qO- web, labels: {dockermod.schedule: '* * * * *'}}
				  slow:
				    image: busybox
				    restart: always
				    command: [sh, -c, 'trap "exit 0" TERM; sleep 1000 & wait']
				    labels: {dockermod.schedule: '* * * * *', dockermod.schedule.timeout: 1s, dockermod.schedule.timezone: Asia/Tokyo}
				""");
		assertThat(shop().deploy("--on", "node3")).contains("The next run of report", "(Asia/Tokyo)")
			.doesNotContain("shop-slow-1");
		String name = awaitRun("report", "succeeded", "node3").path("name").asString();
		assertThat(awaitRun("slow", "failed", "node3").path("reason").asString()).contains("timeout");
		assertThat(Dockermod.run(this.client, "problems").out()).contains("the last run of slow has failed");

		DeployLab.docker("stop", "shop-web-1");
		await(30).untilAsserted(() -> assertThat(runs().path("schedules").valueStream()).hasSize(2)
			.noneMatch((one) -> one.has("next")));
		assertThat(Dockermod.run(node2, "status", "-p", "shop").out()).as("for an administrator")
			.contains("shop of ann", name);
		assertThat(Dockermod.run(node2, "token", "revoke", "ann", "--dry-run").err()).contains("go on: report, slow");
		assertThat(Dockermod.run(node2, "projects", "remove", "shop").err()).contains("add --owner ann");
		new DeployLab(this.folder, node2).run("projects", "remove", "shop", "--owner", "ann");
		assertThat(runs().path("schedules").valueStream()).isEmpty();
		assertThat(shop().run("logs", name)).contains("replica");
	}

	@Test
	void whatAJobNeedsCountsAsUsedUntilItsProjectIsRemoved() throws IOException {
		node1.send("PUT", "/cluster/secrets/KEY?project=shop", "{\"value\": \"sesame\"}");
		shop().write("compose.yaml", """
				services:
				  count: {image: busybox, volumes: ['data:/data'], labels: {dockermod.schedule: '@yearly'}}
				  mail: {image: busybox, environment: {KEY: '${KEY:?}'}, labels: {dockermod.schedule: '@yearly'}}
				volumes: {data: {name: '${APP:-shop}_rows'}}
				""");
		shop().deploy("--from-checkout", "--on", "node2");
		DeployLab.docker("volume", "create", "unused");
		assertThat(DeployLab.docker("volume", "prune", "-af")).contains("unused").doesNotContain("shop_rows");
		assertThat(DeployLab.docker("network", "prune", "-f")).doesNotContain("shop_default");
		assertThat(shop().run("secret", "ls", "-p", "shop")).contains("shop/mail").doesNotContain("shop/count");
		assertThat(node1.send("DELETE", "/cluster/secrets/KEY?project=shop").status()).isEqualTo(409);

		shop().run("projects", "remove", "shop");
		shop().run("secret", "remove", "-p", "shop", "KEY");
		assertThat(DeployLab.docker("volume", "prune", "-af")).doesNotContain("shop_rows");
		assertThat(Dockermod.run(node1, "run", "-p", "shop", "--dry-run", "mail").err()).contains("has no secret KEY");
		shop().run("run", "-p", "shop", "--dry-run", "count");
	}

	@Test
	@Tag("release-variants")
	void scheduleFollowsItsProjectWithItsImageAndItsVolume() throws IOException {
		shop().write("job/Dockerfile", "FROM busybox\nCMD cat /data/row\n");
		write("""
				  count: {build: job, volumes: ['data:/data'], labels: {dockermod.schedule: '* * * * *'}}
				volumes: {data: }
				""");
		shop().deploy("--from-checkout", "--on", "node1");
		shop().run("run", "-p", "shop", "-d", "count", "touch", "/data/row");
		awaitRun("count", "succeeded", "node1");
		String archive = this.folder.resolve("shop.tar").toString();
		// a run can be in the way
		await(60).untilAsserted(() -> shop().run("move", "shop", "node2"));
		assertThat(runs().path("schedules").findValuesAsString("next")).hasSize(1);
		shop().run("backups", "create", "shop", "--live", "-o", archive);
		shop().run("backups", "restore", archive, "--as", "copy");
		assertThat(DeployLab.names()).filteredOn((name) -> name.startsWith("copy")).containsExactly("copy-web-1");
		assertThat(node1.send("GET", "/cluster/projects/copy/runs").json().path("schedules").valueStream()).isEmpty();
		shop().clean();
		Lab.NODES.forEach((home) -> node1.send("DELETE", "/cluster/projects/copy/files?node=" + home));
		lab.engines().forEach((engine) -> engine.delete("/images/shop-count?force=1"));
		new DeployLab(this.folder, node3).run("backups", "restore", archive, "node3", "--start");
		awaitRun("count", "succeeded", "node3");
	}

	@Test
	@Tag("release-variants")
	void jobThatNeverRunsHasNoSchedule() throws IOException {
		write("""
				  wipe: {image: busybox, volumes: ['data:/data'], labels: {dockermod.schedule: never}}
				volumes: {data: }
				""");
		shop().deploy("--from-checkout", "--on", "node1");
		assertThat(runs().path("schedules").valueStream()).isEmpty();
	}

	@Test
	@Tag("release-variants")
	void backupAndMoveNameTheDataThatOnlyTasksMount() throws IOException {
		String reports = this.folder.resolve("reports").toString();
		String exports = this.folder.resolve("exports").toString();
		write("""
				    volumes: ['data:/data']
				  report: {image: busybox, volumes: ['%s:/out', 'data:/data'], labels: {dockermod.schedule: '@yearly'}}
				  export: {image: busybox, profiles: [tasks], volumes: ['%s:/out']}
				volumes: {data: }
				""".formatted(reports, exports));
		shop().deploy("--from-checkout", "--on", "node1");
		String ofJob = reports + ", which only the scheduled service report mounts";
		String ofTask = exports + ", which only the task export mounts";
		Dockermod backup = Dockermod.run(node1, "backups", "create", "shop", "--live", "-o", this.folder + "/shop.tar");
		assertThat(backup.err()).contains(ofJob, ofTask);
		assertThat(backup.status()).isEqualTo(4);
		Dockermod refused = Dockermod.run(node1, "move", "shop", "node2");
		assertThat(refused.err()).contains(ofJob, "--leave " + reports);
		assertThat(refused.status()).isEqualTo(1);
		Dockermod moved = Dockermod.run(node1, "move", "shop", "node2", "--leave", reports);
		assertThat(moved.out() + moved.err()).contains(ofTask).doesNotContain(ofJob);
		assertThat(moved.status()).isZero();
	}

	@Test
	@Tag("release-variants")
	void logsFollowNewRunsAndAPlainBackupHoldsJobsUp() throws Exception {
		write("""
				    volumes: ['data:/data']
				    labels: {dockermod.backup: live}
				  tick: {image: busybox, volumes: ['data:/data'], labels: {dockermod.schedule: '@yearly', dockermod.backup: live}}
				volumes: {data: }
				""");
		shop().deploy("--from-checkout", "--on", "node1");
		shop().run("run", "-p", "shop", "-d", "tick", "echo", "first");
		await(60).until(() -> DeployLab.names().equals(List.of("shop-web-1")));
		Path out = this.folder.resolve("out");
		Process follow = Dockermod.start(node2, out, this.folder.resolve("err"), "logs", "-f", "-p", "shop", "web",
				"tick");
		try {
			await(60).untilAsserted(() -> assertThat(Files.readString(out)).contains("starting replica", "| first"));
			shop().run("run", "-p", "shop", "-d", "tick", "echo", "second");
			await(60).untilAsserted(() -> assertThat(Files.readString(out)).contains("| second"));
		}
		finally {
			follow.destroyForcibly();
		}

		// more than the buffers on its way hold
		DeployLab.docker("exec", "shop-web-1", "dd", "if=/dev/zero", "of=/data/large", "bs=1M", "count=150");
		HttpRequest backup = HttpRequest.newBuilder(URI.create(node1.uri() + "/cluster/backups"))
			.headers("Authorization", "Bearer " + node1.token(), "Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"project\": \"shop\"}"))
			.build();
		try (HttpClient http = HttpClient.newHttpClient();
				InputStream _ = http.send(backup, HttpResponse.BodyHandlers.ofInputStream()).body()) {
			await(60).untilAsserted(() -> assertThat(changing()).contains("shop"));
		}
		await(60).until(() -> changing().isEmpty());

		shop().run("run", "-p", "shop", "-d", "tick", "sh", "-c", "while :; do date >>/data/log; sleep 0.01; done");
		shop().run("backups", "create", "shop", "-o", this.folder + "/shop.tar");
	}

	private static List<String> changing() {
		return node1.send("GET", "/cluster/backups").json().path("changing").findValuesAsString("name");
	}

	@Test
	@Tag("release-outages")
	void scheduleWithThePolicyRunsWithoutItsHome() throws IOException {
		write("""
				  ping: {image: busybox, command: 'true', environment: ['reschedule:on-node-failure-or-split'], labels: {dockermod.schedule: '* * * * *'}}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""");
		shop().deploy("--from-checkout", "--on", "node2");
		breaks("kill", "node2");
		Instant lost = Instant.now();
		await(180).untilAsserted(() -> assertThat(runs().path("runs").valueStream())
			.anyMatch((run) -> run.path("state").asString().equals("succeeded")
					&& Instant.parse(run.path("started").asString()).isAfter(lost)));
	}

	@Test
	@Tag("release-outages")
	void jobWhoseVolumeAFailoverHasLeftBehindGetsNoEmptyOne() throws IOException {
		write("""
				    restart: always
				    labels: {dockermod.failover: on-node-failure-or-split}
				  count: {image: busybox, volumes: ['data:/data'], command: 'true', labels: {dockermod.schedule: '* * * * *'}}
				volumes: {data: }
				""");
		shop().deploy("--from-checkout", "--on", "node3");
		breaks("kill", "node3");
		await(240).untilAsserted(() -> assertThat(runs().path("runs").valueStream())
			.anyMatch((run) -> run.path("state").asString().equals("failed")
					&& run.path("reason").asString().contains("shop_data is on node3")));
		assertThat(Stream.of("node1", "node2").map((host) -> MoveLab.onDaemon(host, "volume ls -q")))
			.noneMatch((names) -> names.contains("shop_data"));
	}

	@Test
	@Tag("release-outages")
	void jobOfAProjectThatFailsOverRunsOnlyOnTheLargerSideOfASplit() throws IOException {
		write("""
				    restart: always
				    labels: {dockermod.failover: on-node-failure-or-split}
				  bill: {image: busybox, command: 'true', labels: {dockermod.schedule: '* * * * *'}}
				""");
		shop().deploy("--from-checkout", "--on", "node3");
		breaks("cut", "node3");
		Instant due = Instant.parse(awaitRun("bill", "succeeded", "node[12]").path("started").asString())
			.truncatedTo(ChronoUnit.MINUTES);
		assertThat(MoveLab.onDaemon("node3", "events --since " + due.getEpochSecond() + " --until "
				+ (due.getEpochSecond() + 15) + " -f event=create -f label=" + Labels.SERVICE + "=bill"))
			.isBlank();
	}

}
