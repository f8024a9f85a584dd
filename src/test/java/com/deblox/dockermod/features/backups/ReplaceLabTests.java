package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static org.assertj.core.api.Assertions.assertThat;

/** One command puts yesterday's data back under a running project. */
class ReplaceLabTests extends AbstractRestoreLabTests {

	private static final String SHOP = """
			services:
			  db: {image: busybox, IDLE, volumes: ['data:/d'], DUMPED}
			  web: {build: ., IDLE, environment: [DAY=%s], volumes: ['./uploads:/uploads', /own], depends_on: [db]}
			volumes: {data: {}}
			""";

	private static final String TODAY = "migrated 2 today /uploads/new /own/new";

	@Test
	void yesterdayComesBackAndTodayStaysForAnUndo() throws IOException {
		String tar = backUpAndMigrate();
		assertThat(dockermod(1, "backups", "restore", tar, "--start", "--dry-run").err()).contains("add --replace");
		assertThat(dockermod(0, "backups", "restore", tar, "--replace", "--dry-run").out())
			.contains("node2 would set aside its", "shop-db-1 would load");
		assertThat(dockermod(1, "backups", "restore", tar, "--replace", "--load", "db=echo one, two >&2; false").err())
			.contains("one, two", "rolled back");
		assertIsToday();
		assertThat(MoveLab.oldVolumes("node2")).noneMatch((name) -> name.startsWith("shop.dockermod-old"));

		String former = formerOf(dockermod(0, "backups", "restore", tar, "--replace"));
		assertThat(state()).isEqualTo("rows 1 yesterday /uploads/old /own/old");

		dockermod(0, "backups", "restore", "--undo", former);
		assertIsToday();
		docker("volume rm node2/" + former);
	}

	@Test
	@Tag("release-variants")
	void otherServicesKeepTheirData() throws IOException {
		String tar = backUpAndMigrate();
		assertThat(dockermod(1, "backups", "restore", tar, "--replace", "--service", "bd").err())
			.contains("name db or web");
		docker("run -d --name other -v shop_data:/d busybox sleep 1000");
		assertThat(dockermod(1, "backups", "restore", tar, "--replace", "--service", "db").err())
			.contains("other uses the data");
		docker("rm -f other");
		assertThat(dockermod(0, "backups", "restore", tar, "--replace", "--service", "db").err())
			.contains("return to the version of the backup: web.");
		assertThat(state()).isEqualTo("rows 1 yesterday /uploads/new /own/new");
	}

	@Test
	@Tag("release-variants")
	void outputIsLiveAndTheRestoreOutlastsItsClient() throws IOException {
		String tar = backUpAndMigrate();
		Path out = this.folder.resolve("out");
		Process client = Dockermod.start(node1, out, this.folder.resolve("err"), "backups", "restore", tar, "--replace",
				"--load", "db=cat >/d/rows; until rm /go; do sleep 0.2; done");
		try {
			await(120).untilAsserted(() -> assertThat(out).content()
				.containsSubsequence("The plan for the project shop on node2", "Data on node2  Restored",
						"shop-db-1  Loading its dump"));
			assertThat(client.isAlive()).isTrue();
		}
		finally {
			client.destroyForcibly();
		}
		sh("shop-db-1", "touch /go");
		await(60).untilAsserted(() -> assertThat(node1.send("GET", "/cluster/audit?what=shop_data").text())
			.contains("replace=true load=db"));
		assertThat(state()).isEqualTo("rows 1 yesterday /uploads/old /own/old");
	}

	@Test
	@Tag("release-outages")
	void todayRunsAgainAfterTheNodeHasDied() throws IOException {
		String tar = backUpAndMigrate();
		CompletableFuture<Dockermod> restore = CompletableFuture.supplyAsync(() -> Dockermod.run(node1, "backups",
				"restore", tar, "node2", "--replace", "--load", "db=cat >/d/half; sleep 1000"),
				Thread::startVirtualThread);
		await(120).until(() -> lab.docker("node1", "exec", "shop-db-1", "cat", "/d/half").exit() == 0);
		breaks("kill", "node2");
		assertThat(restore).succeedsWithin(Duration.ofMinutes(2)).matches((command) -> command.status() != 0);
		repair();
		await(120).untilAsserted(this::assertIsToday);
	}

	@Test
	@Tag("release-variants")
	void dryRunPlansACopyAndRefusesAChoiceWithoutAWholeDatabase() throws IOException {
		setSecret("shop", "the-word");
		deploy(0, "node1", write("shop", 1,
				"""
						services:
						  db: {image: busybox, IDLE, volumes: ['data:/d', 'log:/log'],
						    labels: {dockermod.backup.dump: echo rows, dockermod.backup.load: cat, dockermod.backup.replaces: '/d, /log'}}
						  web: {image: busybox, IDLE, environment: ['WORD=${WORD:?}']}
						volumes: {data: {}, log: {}}
						"""));
		String tar = backUp("shop");
		setSecret("shop", "changed");
		Dockermod copy = dockermod(0, "backups", "restore", tar, "--as", "try", "--dry-run");
		assertThat(copy.out()).contains("try_data", "try-db-1 would load", "service web: create");
		assertThat(copy.err()).contains("The secret WORD was set after the backup");
		assertThat(docker("secret ls") + MoveLab.volumes("node1")).doesNotContain("try/", "try_");
		assertThat(dockermod(1, "backups", "restore", tar, "--replace", "--service", "web", "--dry-run").err())
			.contains("web would get no data");
		assertThat(dockermod(1, "backups", "restore", tar, "--replace", "--leave", "shop_data", "--dry-run").err())
			.contains("only a part of the database of shop-db-1");
	}

	@Test
	@Tag("release-variants")
	void yesterdayComesBackWithoutAServiceThatWasNeverHealthy() throws IOException {
		Path project = write("shop", 1, """
				services:
				  db: {image: busybox, IDLE, volumes: ['data:/d'], DUMPED}
				  side: {image: busybox, command: sleep 100000, stop_signal: KILL, volumes: [/own], configs: [word],
				    healthcheck: {test: curl localhost, interval: 200ms, start_period: 200ms, retries: 1}}
				  web: {image: busybox, IDLE, depends_on: [db, side]}
				configs: {word: {content: hello}}
				volumes: {data: {}}
				""");
		Lab.execute(
				List.of("script/cluster", "docker", "compose", "--project-directory", project.toString(), "up", "-d"));
		await(30).until(() -> docker("inspect -f {{.State.Health.Status}} shop-side-1").contains("unhealthy"));
		sh("shop-db-1", "echo rows >/d/rows");
		sh("shop-side-1", "echo old >/own/file");
		String tar = backUp("shop");
		sh("shop-db-1", "echo damaged >/d/rows");
		sh("shop-side-1", "echo new >/own/file");
		assertThat(dockermod(1, "backups", "restore", tar, "--replace").err())
			.contains("is rolled back", "add --skip side")
			.doesNotContain("is not complete");
		assertThat(sh("shop-db-1", "cat /d/rows")).isEqualTo("damaged");
		Dockermod restore = dockermod(0, "backups", "restore", tar, "--replace", "--skip", "side");
		assertThat(restore.out()).contains("The service side is stopped");
		assertThat(docker("inspect -f {{.State.Status}} shop-side-1 shop-web-1")).containsSubsequence("created",
				"running");
		docker("start shop-side-1");
		assertThat(sh("shop-db-1", "cat /d/rows") + " " + sh("shop-side-1", "cat /own/file")).isEqualTo("rows old");
		assertThat(sh("shop-side-1", "cat /word")).isEqualTo("hello");
		dockermod(0, "backups", "restore", "--undo", formerOf(restore), "--skip", "side");
		docker("start shop-side-1");
		assertThat(sh("shop-db-1", "cat /d/rows") + " " + sh("shop-side-1", "cat /own/file")).isEqualTo("damaged new");
	}

	private String backUpAndMigrate() throws IOException {
		deploy(0, "node2", write("shop", 1, SHOP.formatted("yesterday")));
		sh("shop-db-1", "echo rows >/d/rows");
		sh("shop-web-1", "touch /uploads/old /own/old");
		String tar = backUp("shop");
		deploy(0, "node2", write("shop", 2, SHOP.formatted("today")));
		sh("shop-db-1", "echo migrated >/d/rows");
		sh("shop-web-1", "mv /uploads/old /uploads/new; mv /own/old /own/new");
		return tar;
	}

	private void assertIsToday() {
		assertThat(MoveLab.containers("node2")).containsExactlyInAnyOrder("shop-db-1", "shop-web-1");
		assertThat(state()).isEqualTo(TODAY);
		assertThat(this.folder.resolve("shop/compose.yaml")).content().contains("DAY=today");
	}

	private static String state() {
		return sh("shop-db-1", "cat /d/*") + " " + sh("shop-web-1", "echo $VERSION $DAY /uploads/* /own/*");
	}

}
