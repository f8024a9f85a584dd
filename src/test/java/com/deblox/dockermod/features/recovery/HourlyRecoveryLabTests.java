package com.deblox.dockermod.features.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An hour saves all that needs no stop, and each restore adds the rest from the night.
 */
class HourlyRecoveryLabTests extends AbstractDeadHostLabTests {

	private static final String TWO_SERVICES = """
			services:
			  db: {IDLE, volumes: ['data:/d'], labels: {dockermod.backup: live}}
			  cache: {IDLE, volumes: ['cache:/d']}
			volumes: {data: {}, cache: {}}
			""";

	@Test
	@Tag("release-outages")
	void databaseIsOfTheHourAndTheRestOfTheNightAfterTheDeathOfTheirHost() throws IOException {
		MoveLab.onDaemon("node3", "load --quiet --input", lab.standIns("postgres"));
		deploy(node1, "ledger", "node3", """
				services:
				  db:
				    image: %s
				    restart: unless-stopped
				    environment: {POSTGRES_PASSWORD: test}
				    volumes: ['data:/var/lib/postgresql/data']
				    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 1s, start_period: 3m}
				    labels: {dockermod.backup: postgres}
				  cache: {IDLE, volumes: ['cache:/d', /own]}
				volumes: {data: {}, cache: {}}
				""".formatted(POSTGRES));
		sql("CREATE TABLE rows AS SELECT 1 n");
		sh("ledger-cache-1", "echo night | tee /d/rows /own/rows");
		run(0, "backups run");
		sql("INSERT INTO rows VALUES (2)");
		sh("ledger-cache-1", "echo noon | tee /d/rows /own/rows");

		String inspect = "inspect -f {{.State.StartedAt}} ledger-cache-1";
		String started = MoveLab.onDaemon("node3", inspect);
		assertThat(run(0, "backups run --hourly")).contains("ledger_cache").containsPattern("ledger +partial");
		assertThat(MoveLab.onDaemon("node3", inspect)).isEqualTo(started);
		await(30).untilAsserted(() -> assertThat(run(0, "status -p ledger"))
			.contains("without the data that needs a stop", "At risk: at most the writes of the last"));
		assertThat(problems("backup-failed")).doesNotContain("ledger");

		lose("kill-host");
		assertThat(run(0, "nodes recover node3 --successor node2 --yes")).containsPattern("ledger_cache.* is from 20")
			.contains("All other data is from 20");
		assertThat(sql("TABLE rows").lines()).containsExactly("1", "2");
		assertThat(sh("ledger-cache-1", "cat /d/rows /own/rows").lines()).containsExactly("night", "night");
	}

	@Test
	@Tag("release-outages")
	void projectWithoutANightComesBackAndNamesWhatItLacks() throws IOException {
		deploy(node1, "fresh", "node3", TWO_SERVICES);
		sh("fresh-db-1", "echo noon >/d/rows");
		run(0, "backups run --hourly");
		lose("kill-host");
		assertThat(run(4, "nodes recover node3 --dry-run")).contains("No backup has fresh_cache");
		assertThat(run(4, "nodes recover node3 --successor node2 --yes")).contains("lacks fresh_cache",
				"no night has saved yet");
		assertThat(sh("fresh-db-1", "cat /d/rows")).isEqualTo("noon");
	}

	@Test
	@Tag("release-variants")
	void replaceKeepsTheDataOfAServiceThatIsNewerThanTheNight() throws IOException {
		deploy(node1, "grown", "node2", TWO_SERVICES);
		sh("grown-cache-1", "echo night >/d/rows");
		run(0, "backups run");
		deploy(node1, "grown", "node2", TWO_SERVICES.replace("volumes: {data: {},",
				"  queue: {IDLE, volumes: ['queue:/d']}\nvolumes: {queue: {}, data: {},"));
		List<String> containers = List.of("grown-db-1", "grown-cache-1", "grown-queue-1");
		containers.forEach((name) -> sh(name, "echo noon >/d/rows"));
		run(0, "backups run --hourly");
		containers.forEach((name) -> sh(name, "echo later >/d/rows"));
		assertThat(run(4, "backups restore grown --at latest --replace")).contains("The data of grown_cache is from",
				"lacks grown_queue");
		assertThat(containers).map((name) -> sh(name, "cat /d/rows")).containsExactly("noon", "night", "later");
		removeFormerData();
	}

	@Test
	@Tag("release-variants")
	void folderThatNeedsAStopComesFromTheNightInsideOneOfTheHour() throws IOException {
		Path site = this.folder.resolve("site");
		Path queue = Files.createDirectories(site.resolve("queue"));
		String run = "run -d --stop-signal KILL -l com.docker.compose.project=site -l com.docker.compose.service=";
		MoveLab.onDaemon("node2",
				run + "web --name site-web -l dockermod.backup=live -v " + site + ":/d busybox sleep 100000");
		MoveLab.onDaemon("node2", run + "queue --name site-queue -v " + queue + ":/d busybox sleep 100000");
		await(30).until(() -> node1.listedIds().size() == 2);
		MoveLab.onDaemon("node2", "exec site-web sh -c", "echo night | tee /d/rows /d/queue/rows");
		run(0, "backups run");
		MoveLab.onDaemon("node2", "exec site-web sh -c", "echo noon | tee /d/rows /d/queue/rows");
		assertThat(run(0, "backups run --hourly")).containsPattern("site +partial");
		MoveLab.clear();
		MoveLab.onDaemon("node2", "run --rm -v " + site + ":/d busybox rm -r /d/rows /d/queue");
		assertThat(run(0, "backups restore site node2 --at latest --folders"))
			.contains("The data of " + queue + " is from");
		assertThat(MoveLab.onDaemon("node2", "run --rm -v " + site + ":/d busybox cat /d/rows /d/queue/rows").lines())
			.containsExactly("noon", "night");
	}

	@Test
	@Tag("release-variants")
	void mountThatAnHourLeavesOutIsNeitherTakenForVanishedNorForgotten() throws IOException {
		deploy(node1, "kept", "node2", TWO_SERVICES);
		List<String> containers = List.of("kept-db-1", "kept-cache-1");
		containers.forEach((name) -> sh(name, "echo night >/d/rows"));
		run(0, "backups run");
		assertThat(run(0, "backups run --hourly")).containsPattern("kept +partial").doesNotContain("vanished");
		sh("kept-cache-1", "rm /d/rows");
		assertThat(run(4, "backups run")).contains("kept_cache on node2 has vanished");

		sh("kept-db-1", "echo noon >/d/rows");
		assertThat(run(0, "backups run --hourly")).containsPattern("kept +partial");
		assertThat(problems("backup-failed")).contains("kept_cache has vanished");
		run(0, "backups restore kept --at latest --replace");
		assertThat(containers).map((name) -> sh(name, "cat /d/rows")).containsExactly("noon", "night");
		await(30).untilAsserted(() -> assertThat(problems("backup-failed")).doesNotContain("kept_cache has vanished"));
		removeFormerData();
	}

	@Test
	@Tag("release-outages")
	void recoveryTakesTheRowsFromAfterTheLastUploadWasDeleted() throws IOException {
		deploy(node1, "spool", "node3",
				TWO_SERVICES.replace("['cache:/d']", "['cache:/d'], labels: {dockermod.backup: live}"));
		List.of("spool-db-1", "spool-cache-1").forEach((name) -> sh(name, "echo first >/d/rows"));
		run(0, "backups run --hourly");
		sh("spool-cache-1", "rm /d/rows");
		sh("spool-db-1", "echo second >/d/rows");
		assertThat(run(4, "backups run --hourly")).contains("spool_cache on node3 has vanished");
		lose("kill-host");
		assertThat(run(4, "nodes recover node3 --successor node2 --yes")).contains("spool_cache on node3 has vanished");
		assertThat(sh("spool-db-1", "cat /d/rows")).isEqualTo("second");
	}

	@Test
	@Tag("release-variants")
	void databaseThatHasInitialisedItselfAnewIsNoCompleteBackup() throws IOException {
		MoveLab.onDaemon("node2", "load --quiet --input", lab.standIns("postgres"));
		DeployLab ledger = deploy(node1, "ledger", "node2", """
				services:
				  db:
				    image: %s
				    environment: {POSTGRES_PASSWORD: test}
				    volumes: ['data:/var/lib/postgresql/data']
				    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 1s, start_period: 3m}
				volumes: {data: {}}
				""".formatted(POSTGRES));
		run(0, "backups run --hourly");
		run(0, "backups run --hourly");
		DeployLab.docker("stop", "ledger-db-1");
		MoveLab.onDaemon("node2", "run --rm -v ledger_data:/d busybox sh -c", "rm -r /d/*");
		ledger.deploy("--from-checkout", "--pull", "never");
		assertThat(run(4, "backups run --hourly")).contains("ledger_data on node2 has vanished", "initialised anew");
	}

	/** A purge keeps the volumes from before a restore. */
	private static void removeFormerData() {
		MoveLab.clear();
	}

	private static String sql(String statement) {
		return DeployLab.docker("exec", "ledger-db-1", "psql", "-U", "postgres", "-qAtc", statement);
	}

}
