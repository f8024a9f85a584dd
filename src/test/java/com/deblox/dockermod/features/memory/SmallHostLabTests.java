package com.deblox.dockermod.features.memory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.docs.Page;
import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cluster's own work on a host with 2 GB, beside the PostgreSQL of another project.
 * The lab cannot lower the daemon's score as systemd does, so the database has a higher
 * one. The kernel thus takes it before any process that does not die first.
 */
@Tag("release-variants")
class SmallHostLabTests extends LabTests {

	private static final String HOST = "node3";

	/** Holds some mebibytes, and is healthy from then on. */
	private static final String HOLDER = """
			image: busybox
			    command: [sh, -c, 'dd if=/dev/zero bs=%dM count=1 | { head -c 1; touch /full; sleep 1000; }']
			    stop_signal: SIGKILL
			    healthcheck: {test: 'test -e /full', interval: 1s, retries: 60, start_period: 1ms}""";

	private final Path folder;

	private final DeployLab shop;

	private final DeployLab neighbour;

	SmallHostLabTests(@TempDir Path folder) {
		this.folder = folder;
		this.shop = new DeployLab(folder.resolve("shop"), node3);
		this.neighbour = new DeployLab(folder.resolve("books"), node3);
	}

	@BeforeAll
	static void shrinkHost() {
		lab.run("start-host", HOST, "--small");
		lab.repair();
		awaitWhole();
		MoveLab.onDaemon(HOST, "load -i", lab.standIns("postgres"));
	}

	@AfterAll
	static void restoreHost() {
		lab.run("start-host", HOST);
		lab.repair();
		awaitWhole();
	}

	private void startDatabase() throws IOException {
		this.neighbour.write("compose.yaml", """
				services:
				  db:
				    image: postgres:17-alpine
				    environment: {POSTGRES_PASSWORD: secret}
				    oom_score_adj: 500
				    volumes: ['data:/var/lib/postgresql/data']
				    healthcheck: {test: 'pg_isready -h 127.0.0.1', interval: 2s, retries: 60}
				volumes: {data: {}}
				""");
		this.neighbour.deploy("--on", HOST, "--pull", "never");
		sql("create table books as select generate_series(1, 1000)");
	}

	private static String sql(String statement) {
		return MoveLab.onDaemon(HOST, "exec books-db-1 psql -U postgres -Atc", statement).strip();
	}

	private static void assertDatabaseIsUnharmed() {
		assertThat(sql("select count(*) from books")).isEqualTo("1000");
		assertThat(MoveLab.onDaemon(HOST, "logs books-db-1")).doesNotContain("signal 9");
	}

	@AfterEach
	void clean() {
		node1.send("POST", "/cluster/backups/nightly?expected=false");
		MoveLab.onDaemon(HOST, "ps -aq").lines().forEach((id) -> lab.docker("node1", "rm", "-f", id));
		lab.docker("node1", "volume", "rm", "books_data");
	}

	private static long freeMebibytes() {
		return node1.send("GET", "/cluster/memory").json().path("hosts").path(HOST).path("available").asLong() >> 20;
	}

	private static void leaveOnly(long mebibytes) {
		MoveLab.onDaemon(HOST, "run -d --name ballast --stop-signal KILL busybox sh -c", "dd if=/dev/zero bs="
				+ (freeMebibytes() - mebibytes) + "M count=1 | { head -c 1; touch /full; sleep 1000; }");
		await(60).until(() -> lab.docker("node1", "exec", "ballast", "test", "-e", "/full").exit() == 0);
	}

	@Test
	void deployWhenASecondSetDoesNotFitTakesTurnsOrObjects() throws IOException {
		assertThat(MoveLab.onDaemon(HOST, "info -f {{.NCPU}}/{{.MemTotal}}")).contains("1/2097152000");
		startDatabase();
		long size = freeMebibytes() * 26 / 100;
		this.shop.write("compose.yaml", "services:\n  web:\n    " + HOLDER.formatted(size) + "\n    scale: 2");
		this.shop.deploy("--on", HOST);

		assertThat(this.shop.deploy("--force-recreate")).contains("start-first",
				"One replica at a time is replaced, because node3 has no memory for all new ones at once");
		assertDatabaseIsUnharmed();

		leaveOnly(size - 30);
		List<String> before = DeployLab.containers();
		Dockermod refused = this.shop.tryDeploy("--force-recreate");
		assertThat(refused.status()).isNotZero();
		assertThat(refused.err()).contains("Stopping each old replica first would work", "too-little-memory");
		assertThat(DeployLab.containers()).isEqualTo(before);

		assertThat(this.shop.deploy("--force-recreate", "--accept", "too-little-memory")).contains("stop-first");
		assertThat(DeployLab.containers()).isNotEqualTo(before).allMatch((line) -> line.endsWith("running"));
		assertDatabaseIsUnharmed();
	}

	@Test
	void buildThatTakesAllMemoryDiesInPlaceOfTheDatabase() throws IOException {
		startDatabase();
		this.shop.write("compose.yaml", "services: {web: {build: ., command: sleep 1000}}");
		this.shop.write("Dockerfile",
				"""
						FROM busybox
						RUN for i in 1 2 3 4; do dd if=/dev/zero of=/dev/null bs=600M count=20 & all="$all $!"; done; for i in $all; do wait $i || exit; done
						""");
		long node = lab.nodePid(HOST);

		Dockermod deploy = this.shop.tryDeploy("--on", HOST);

		assertThat(deploy.status()).isNotZero();
		assertThat(deploy.err()).contains("During the build, the kernel of node3, which has 2,000 MiB, has killed",
				"--build-on");
		assertDatabaseIsUnharmed();
		assertThat(lab.nodePid(HOST)).isEqualTo(node);
		await(30).untilAsserted(() -> assertThat(MoveLab.onDaemon(HOST, "ps -a")).doesNotContain("-builds"));
	}

	@Test
	void initServiceAndTaskDieInPlaceOfTheDatabase() throws IOException {
		startDatabase();
		String project = """
				services:
				  migrate: {image: busybox, command: '%s'}
				  web:
				    WEB
				    depends_on: {migrate: {condition: service_completed_successfully}}
				""";
		this.shop.write("compose.yaml", project.formatted("true"));
		this.shop.deploy("--on", HOST);
		assertThat(MoveLab.onDaemon(HOST, "inspect -f {{.HostConfig.OomScoreAdj}} shop-migrate-1 shop-web-1").lines())
			.containsExactly("1000", "0");
		assertThat(this.shop.deploy("--dry-run")).doesNotContain("recreate");
		leaveOnly(600);
		String hungry = "dd if=/dev/zero of=/dev/null bs=800M count=1";

		assertThat(Dockermod.run(node3, "run", "-p", "shop", "web", "sh", "-c", hungry).status()).isEqualTo(137);
		assertDatabaseIsUnharmed();

		this.shop.write("compose.yaml", project.formatted(hungry));
		Dockermod deploy = this.shop.tryDeploy();
		assertThat(deploy.status()).isNotZero();
		assertThat(deploy.err()).contains("During this deploy, the kernel of node3, which has 2,000 MiB, has killed");
		assertDatabaseIsUnharmed();
	}

	@Test
	void deployDuringWhichTheKernelKillsElsewhereIsNoSuccess() throws IOException {
		startDatabase();
		leaveOnly(600);
		this.shop.write("compose.yaml", "services:\n  web:\n    " + HOLDER.formatted(350));
		MoveLab.onDaemon(HOST, "run -d --name cache --oom-score-adj 1000 busybox sh -c",
				"exec dd if=/dev/zero of=/dev/null bs=350M");
		await(60).until(() -> freeMebibytes() < 300);

		Dockermod deploy = this.shop.tryDeploy("--on", HOST);

		assertThat(deploy.status()).as(deploy.toString()).isNotZero();
		assertThat(deploy.err()).contains("for lack of memory", "cache");
		await(60).untilAsserted(() -> assertThat(node1.send("GET", "/cluster/problems").text())
			.contains("it ran out of memory (it has no limit, and its host has 2,000 MiB)"));
	}

	@Test
	void trialThatDoesNotFitTakesAnotherHostOrSaysWhy() throws IOException {
		MoveLab.forgetLostProjects();
		startDatabase();
		this.shop.write("compose.yaml", "services:\n  web:\n    " + HOLDER.formatted(freeMebibytes() * 55 / 100)
				+ "\n    volumes: ['files:/files']\nvolumes: {files: {}}");
		this.shop.deploy("--on", HOST);
		backups("setup " + this.folder.resolve("repository") + " --try");
		try {
			List.of("node1", "node2").forEach((host) -> this.shop.run("nodes", "drain", host));
			assertThat(backups("run")).containsPattern("books +worked")
				.containsPattern("shop +verified.*no host has the memory for a copy");
		}
		finally {
			List.of("node1", "node2").forEach((host) -> this.shop.run("nodes", "undrain", host));
		}
		assertThat(backups("run")).containsPattern("shop +worked");
		assertDatabaseIsUnharmed();
	}

	@Test
	void projectOfTheReadmeIsBuiltDeployedBackedUpAndRestored() throws IOException {
		lab.run("ingress");
		MoveLab.onDaemon(HOST, "load -i", lab.standIns("nginx"));
		String file = Page.read(Path.of("README.md")).fenceWith("services:").content();
		this.shop.write("compose.yaml",
				file.replace("image: nginx:1.29-alpine", "build: .").replace("shop.example.com", "shop.internal"));
		this.shop.write("Dockerfile", "FROM nginx:1.29-alpine\nRUN echo built >/version\n");
		this.shop.write(".env", "PASSWORD=swordfish\n");
		String archive = this.folder.resolve("shop.tar").toString();
		String rows = "exec shop-db-1 psql -h 127.0.0.1 -U postgres -Atc";
		try {
			List.of("node1", "node2").forEach((host) -> this.shop.run("nodes", "drain", host));
			this.shop.run("ingress", "add", HOST);
			this.shop.deploy("--on", HOST, "--pull", "never");
			await(60).ignoreExceptions()
				.until(() -> !MoveLab.onDaemon(HOST, rows, "create table kept as select 4711").isEmpty());
			this.shop.write("Dockerfile", "FROM nginx:1.29-alpine\nRUN echo again >/version\n");
			assertThat(this.shop.deploy("--pull", "never")).contains("start-first");
			this.shop.run("backups", "create", "shop", "-o", archive);
			this.shop.run("projects", "purge", "shop", "--volumes", "--yes");
			this.shop.run("backups", "restore", archive, HOST, "--start");
			await(60).ignoreExceptions().until(() -> MoveLab.onDaemon(HOST, rows, "table kept").contains("4711"));
			assertThat(MoveLab.onDaemon(HOST, "exec shop-web-3 cat /version")).contains("again");
			await(60).untilAsserted(() -> assertThat(this.shop.run("domains")).contains("3/3"));
		}
		finally {
			List.of("node1", "node2").forEach((host) -> this.shop.run("nodes", "undrain", host));
			Dockermod.run(node1, "projects", "purge", "shop", "--volumes", "--yes");
			node1.send("DELETE", "/cluster/ingress/hosts/" + HOST);
			await(60).until(() -> lab.engine(HOST).get("/containers/dockermod-ingress/json").status() == 404);
		}
	}

	private String backups(String words) {
		return MoveLab.withRepository(this.folder, "dockermod backups " + words + " --directory $0 2>&1");
	}

}
