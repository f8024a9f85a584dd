package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Hourly backups, from the command line to the calls of restic. */
@Slow
class HourlyRunTests {

	private static final String HOUR = "backups run --hourly --unless-done";

	private final FakeBackupCluster cluster = new FakeBackupCluster("a");

	private final Path home;

	private final BackupHost host;

	HourlyRunTests(@TempDir Path home) throws IOException {
		this.home = home;
		this.cluster.projects.putAll(Map.of("shop", "orders", "wiki", "pages"));
		this.cluster.unlabelled.add("wiki");
		this.host = new BackupHost(home);
		this.host.connect(this.cluster);
		this.host.run(0, "backups setup fake:storage --try --hourly --time 04:30");
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void repeatedSetupKeepsItsOptionsAndNamesWhatStaysNightly() {
		assertThat(this.host.run(0, "backups setup"))
			.contains("The project wiki has data that is saved only at night", "wiki-db-1", "dockermod.backup")
			.doesNotContain("shop");
		assertThat(this.host.run(2, "backups setup fake:storage --time 24:00")).contains("as in 04:30");
		assertThat(this.home.resolve("nightly.env")).content().contains("HOURLY='true'", "TIME='04:30'");
		assertThat(this.host.run(0, "backups setup " + this.home + " --hourly=false"))
			.contains("the backups in fake:storage stay there");
		this.host.run(0, "backups disable");
		assertThat(this.cluster.setups).endsWith("{\"hourly\":true,\"live\":false,\"storage\":\"\"}",
				"{\"hourly\":false,\"live\":false,\"folder\":\"" + this.home + "\",\"storage\":\"a\"}",
				"{\"disabled\":true}");
	}

	@Test
	void hourStopsNothingAndSkipsTrialsAndUpkeep() throws IOException {
		assertThat(this.host.run(0, HOUR)).contains("wiki is saved only at night", "1 of 2 backups are complete")
			.containsPattern("wiki +skipped");
		assertThat(this.cluster.steps).containsExactly("save shop", "confirm shop");
		assertThat(this.cluster.node.requests).filteredOn((one) -> one.startsWith("POST /cluster/backups?"))
			.containsExactly("POST /cluster/backups?empty=true");
		assertThat(this.host.resticCalls()).noneMatch((call) -> call.matches("(forget|prune|check).*"));
		assertThat(this.cluster.nights).isEmpty();
		assertThat(this.cluster.setups).endsWith("{\"hourError\":\"\"}");
	}

	@Test
	void hourPassesForThatOfASecondHostButNeverForTheNight() {
		this.host.run(0, HOUR);
		assertThat(this.host.run(0, HOUR)).contains("has just saved everything");
		this.host.run(0, "backups run --unless-done");
		assertThat(runsOf("shop")).containsExactly("hourly,-", "nightly,worked");
	}

	@Test
	void hourLeavesOutABusyProjectAndOneThatAwaitsItsRestore() {
		this.cluster.projects.put("blog", "empty");
		this.cluster.awaited.add("blog");
		this.cluster.changing.add("shop");
		this.host.run(4, HOUR);
		assertThat(this.cluster.steps).isEmpty();
		assertThat(this.cluster.setups.getLast()).contains("shop is busy", "blog waits for its restore");
	}

	@Test
	void hourLeavesOutAndReportsASlowProject() {
		this.cluster.isDown = (request) -> {
			if (request.equals("POST /cluster/backups")) {
				this.host.nextNight();
			}
			return false;
		};
		this.host.run(0, HOUR);
		this.host.nextNight();
		this.host.run(4, HOUR);
		assertThat(this.cluster.steps).containsOnlyOnce("save shop");
		assertThat(this.cluster.setups.getLast()).contains("more than 10 minutes");
	}

	@Test
	void nightForgetsOldHoursExceptThoseOfAProjectWithoutALaterBackup() {
		this.cluster.unlabelled.clear();
		this.host.run(0, HOUR);
		this.cluster.projects.remove("wiki");
		this.host.nextNight();
		this.host.nextNight();
		this.host.run(0, HOUR);
		assertThat(runsOf("shop")).hasSize(2);
		this.host.run(0, "backups run");
		assertThat(runsOf("shop")).containsExactly("hourly,-", "nightly,worked");
		assertThat(runsOf("wiki")).containsExactly("hourly,-");
	}

	@Test
	void restoreTakesTheLastHourAndTheNightOfWhatNeedsAStop() {
		this.host.run(0, "backups run");
		this.host.nextNight();
		this.cluster.projects.putAll(Map.of("shop", "new orders", "wiki", "new pages"));
		this.cluster.secret = "new";
		this.host.run(0, HOUR);
		try (FakeBackupCluster next = new FakeBackupCluster("b")) {
			this.host.connect(next);
			assertThat(this.host.run(0, "cluster restore fake:storage")).contains("--try --hourly --time=04:30");
			assertThat(next.projects).isEqualTo(Map.of("shop", "new orders", "wiki", "pages"));
			assertThat(next.secret).isEqualTo("new");
		}
	}

	@Test
	void emptiedFolderHoldsNoRecoveryBackAndKeepsTheLastBackupWithItsFiles() {
		this.host.run(0, HOUR);
		this.cluster.incomplete.add("shop");
		this.cluster.fields.putArray("emptied").add("A volume is missing");
		this.cluster.projects.put("shop", "new orders");
		for (int night = 0; night < 3; night++) {
			this.host.nextNight();
			this.host.run(4, HOUR);
			this.host.nextNight();
			this.host.run(4, "backups run");
		}
		assertThat(this.host.backups()).filteredOn((row) -> row.startsWith("shop,complete")).hasSize(1);
		assertThat(runsOf("shop")).filteredOn((row) -> row.startsWith("hourly"))
			.as("the later hours expire")
			.hasSize(1);
		try (FakeBackupCluster next = new FakeBackupCluster("b")) {
			this.host.connect(next);
			assertThat(this.host.run(4, "cluster restore fake:storage --dry-run"))
				.contains("deleted after the backup from 2026-01-01T03:00:00Z");
			assertThat(this.host.run(4, "cluster restore fake:storage")).contains("A volume is missing");
			assertThat(next.projects).containsEntry("shop", "new orders");
		}
	}

	@Test
	void hourSavesWhatNeedsNoStopAndARestoreAddsTheNight() {
		nightAndHour();
		assertThat(this.cluster.node.requests).contains("POST /cluster/backups?empty=true&partial=true",
				"POST /cluster/backups/result?partial=true");
		assertThat(this.cluster.setups).anyMatch((report) -> report.contains("partial/project//shop/"));
		assertThat(this.host.backups()).contains("shop,complete,worked", "shop,partial,-");
		try (FakeBackupCluster next = new FakeBackupCluster("b")) {
			this.host.connect(next);
			assertThat(this.host.run(0, "cluster restore fake:storage --dry-run"))
				.contains("The data of shop_files is from 2026-01-01T03:00:00Z");
			assertThat(this.host.run(0, "cluster restore fake:storage"))
				.contains("The data of shop_files is from 2026-01-01T03:00:00Z",
						"All other data is from 2026-01-02T03:00:00Z")
				.doesNotContain("not the newest");
			assertThat(next.projects).containsEntry("shop", "new orders");
			assertThat(next.stopped).isEqualTo(Map.of("shop_files", "monday"));
		}
	}

	@Test
	void restoreOfOneProjectAddsTheNightBeforeItsHour() {
		nightAndHour();
		this.host.now = this.host.now.plus(Duration.ofHours(2));
		this.host.run(0, "backups run");
		this.host.env.put("RESTIC_REPOSITORY", "fake:storage");
		assertThat(this.host.run(0, "backups restore shop a --at 1h --replace"))
			.contains("The data of shop_files is from 2026-01-01T03:00:00Z");
		assertThat(this.cluster.stopped).isEqualTo(Map.of("shop_files", "monday"));
	}

	@Test
	void projectWithoutANightComesBackAndNamesWhatIsMissing() {
		this.cluster.projects.remove("wiki");
		this.cluster.stopped.put("shop_files", "monday");
		this.host.run(0, HOUR);
		assertThat(this.host.run(0, HOUR)).contains("has just saved everything");
		try (FakeBackupCluster next = new FakeBackupCluster("b")) {
			this.host.connect(next);
			assertThat(this.host.run(4, "cluster restore fake:storage --dry-run")).contains("No backup has shop_files",
					"would be incomplete");
			assertThat(this.host.run(4, "cluster restore fake:storage")).contains("lacks shop_files",
					"no night has saved yet");
			assertThat(next.projects).containsEntry("shop", "orders");
		}
	}

	@Test
	void volumeThatIsNewerThanTheNightIsNamedAsMissing() {
		nightAndHour();
		this.host.nextNight();
		this.cluster.stopped.put("shop_cache", "new");
		this.host.run(0, HOUR);
		try (FakeBackupCluster next = new FakeBackupCluster("b")) {
			this.host.connect(next);
			assertThat(this.host.run(4, "cluster restore fake:storage")).contains("lacks shop_cache",
					"The data of shop_files is from");
			assertThat(next.stopped).isEqualTo(Map.of("shop_files", "monday"));
		}
	}

	/** The release chooses by the tag of the result, and its nodes read the errors. */
	@Test
	void releaseTakesAPartialBackupForAnIncompleteOne() throws IOException {
		nightAndHour();
		Path snapshot = snapshotWith("deferred=shop_files");
		assertThat(snapshot.resolve("head")).content().contains("result=incomplete").doesNotContain("result=complete");
		assertThat(this.host.run(4, "backups verify " + snapshot.resolve("data"))).contains("lacks shop_files");
	}

	@Test
	void nightKeepsTheBackupThatAnHourNeeds() throws IOException {
		this.cluster.stopped.put("shop_files", "monday");
		this.host.run(0, "backups run --try=false");
		this.host.nextNight();
		this.host.run(0, HOUR);
		String mark = Files.readString(snapshotWith("volume=shop_files").resolve("head"))
			.replaceFirst(".*(upload=\\w+).*", "$1");
		this.host.run(0, "backups run");
		assertThat(this.host.resticCalls().reversed()).filteredOn((call) -> call.contains("dockermod,result=complete"))
			.first()
			.asString()
			.contains("--keep-tag=" + mark);
	}

	@Test
	void hourLeavesAProjectToTheNightIfAllItsDataNeedsAStop() {
		this.cluster.stopped.put("wiki_pages", "monday");
		assertThat(this.host.run(0, HOUR)).contains("wiki is saved only at night");
		assertThat(this.cluster.steps).doesNotContain("save wiki");
	}

	private void nightAndHour() {
		this.cluster.stopped.put("shop_files", "monday");
		this.host.run(0, "backups run");
		this.host.nextNight();
		this.cluster.projects.put("shop", "new orders");
		this.cluster.stopped.put("shop_files", "tuesday");
		assertThat(this.host.run(0, HOUR)).contains("the data of shop_files is saved only at night",
				"0 of 2 backups are complete, and 1 partial.");
	}

	private Path snapshotWith(String tag) throws IOException {
		try (Stream<Path> snapshots = Files.list(this.home.resolve("repository"))) {
			for (Path snapshot : snapshots.toList()) {
				if (Files.readString(snapshot.resolve("head")).contains(tag)) {
					return snapshot;
				}
			}
		}
		throw new AssertionError("No snapshot has the tag " + tag);
	}

	@Test
	void failedHourIsNoFailedNight() throws IOException {
		Files.createFile(this.home.resolve("fails-snapshots"));
		this.host.run(1, HOUR);
		assertThat(this.cluster.setups.getLast()).contains("the storage refuses");
		assertThat(this.cluster.nights).isEmpty();
	}

	@Test
	void oldResticIsRefusedByASetupAndGoesOnWhereItWorks() throws IOException {
		this.host.env.put("VERSION", "0.12.1");
		assertThat(this.host.run(1, "backups setup fake:storage")).contains("restic 0.12.1", "install 0.14 or later");
		this.host.run(0, "backups run");
		Files.createFile(this.home.resolve("fails-snapshots"));
		assertThat(this.host.run(1, "backups")).contains("the storage refuses", "install 0.14 or later");
	}

	private List<String> runsOf(String project) {
		return this.host.run(0, "backups -p " + project + " --format {{.Run}},{{.Trial}}").lines().toList();
	}

}
