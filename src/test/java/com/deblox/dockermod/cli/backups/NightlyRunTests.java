package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.CommandResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whole nights, from the command line to the calls of restic.
 */
@Slow
class NightlyRunTests {

	private final FakeBackupCluster cluster = new FakeBackupCluster("a");

	@TempDir
	private Path home;

	private BackupHost host;

	@BeforeEach
	void setUp() throws IOException {
		this.cluster.projects.putAll(Map.of("shop", "orders", "wiki", "pages"));
		this.host = new BackupHost(this.home);
		this.host.connect(this.cluster);
		this.host.run(0, "backups setup fake:storage");
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void nightSavesTidiesChecksAndTries() throws IOException {
		assertThat(this.host.run(0, "backups run --try")).contains("2 of 2 backups are complete");
		assertThat(this.cluster.steps).containsExactly("save shop", "confirm shop", "save wiki", "confirm wiki",
				"try shop", "remove try-1", "try wiki", "remove try-1");
		assertThat(this.host.backups()).containsExactly("shop,complete,worked", "wiki,complete,worked",
				"cluster,complete,-");
		assertThat(this.host.resticCalls()).map((call) -> call.split(" ", 2)[0])
			.containsSubsequence("backup", "backup", "backup", "forget", "prune", "check", "dump", "dump");
		assertThat(this.cluster.node.requests).contains("POST /cluster/backups?stop=true&empty=true");
		assertThat(this.cluster.restored).containsExactly("shop", "wiki");
		assertThat(this.cluster.nights).containsExactly("");
		assertThat(this.cluster.holder).isEmpty();
	}

	@Test
	void secondRunDoesNothingUntilTheNextNight() {
		this.host.run(0, "backups run --unless-done");
		assertThat(this.host.run(0, "backups run --unless-done")).contains("has just saved everything");
		assertThat(this.host.backups()).hasSize(3);
		this.host.nextNight();
		this.host.run(0, "backups run --unless-done");
		assertThat(this.host.backups()).hasSize(6);
	}

	@Test
	void failuresCostNoOtherStepAndAreReported() throws IOException {
		this.cluster.projects.put("blog", "posts");
		this.cluster.refused.add("blog");
		this.cluster.incomplete.add("shop");
		Files.createFile(this.home.resolve("fails-prune"));
		this.host.run(4, "backups run --try");
		assertThat(this.host.backups()).containsExactly("shop,incomplete,-", "wiki,complete,worked",
				"cluster,complete,-");
		assertThat(this.cluster.steps).doesNotContain("confirm shop");
		assertThat(this.cluster.nights).singleElement()
			.asString()
			.contains("No complete backup was made of blog, shop", "The old backups are not removed");
	}

	@Test
	void secondRunRepeatsOnlyWhatHasFailed() {
		this.cluster.refused.add("shop");
		this.host.run(4, "backups run --unless-done");
		this.cluster.refused.clear();
		assertThat(this.host.run(0, "backups run --unless-done")).contains("just saved wiki", "2 of 2");
		assertThat(this.cluster.steps).containsOnlyOnce("save wiki", "save shop");
		assertThat(this.cluster.nights).endsWith("");
	}

	@Test
	void projectOfAUserComesAfterTheClusterAndDoesNotFailItsNight() throws IOException {
		this.cluster.projects.put("anns", "posts");
		this.cluster.incomplete.add("anns");
		this.host.run(4, "backups run");
		assertThat(this.host.resticCalls()).filteredOn((call) -> call.startsWith("backup"))
			.map((call) -> call.split(" ", -1)[4])
			.containsExactly("shop.tar", "wiki.tar", "cluster.json", "anns~ann.tar", "cluster.json");
		assertThat(this.host.backups()).containsOnlyOnce("cluster,complete,-");
		assertThat(this.cluster.nights).containsExactly("");
		this.host.run(4, "backups run --unless-done");
	}

	@Test
	void projectOfAUserThatHasFailedComesLastInTheNextNight() {
		this.cluster.projects.put("anns", "posts");
		this.cluster.projects.put("anns2", "pages");
		this.cluster.incomplete.add("anns");
		this.host.run(4, "backups run");
		this.host.run(4, "backups run");
		assertThat(this.cluster.steps).filteredOn((step) -> step.startsWith("save anns"))
			.containsExactly("save anns", "save anns2", "save anns2", "save anns");
	}

	@Test
	void projectOfAUserThatWasSlowComesAfterQuickerOnesInTheNextNight() {
		this.cluster.projects.put("anns", "posts");
		this.cluster.projects.put("anns2", "pages");
		after("confirm wiki",
				() -> this.host.now = this.host.now.plusSeconds((this.cluster.steps.getLast().equals("confirm wiki")
						&& this.cluster.node.requests.getLast().startsWith("POST /cluster/backups?")) ? 20 : 0));
		this.host.run(0, "backups run");
		this.host.run(0, "backups run");
		assertThat(this.cluster.steps).filteredOn((step) -> step.startsWith("save anns"))
			.containsExactly("save anns", "save anns2", "save anns2", "save anns");
	}

	@Test
	void runReturnsAfterADeployAndAfterACommandThatHasSpoiledItsBackup() {
		this.cluster.changing.add("shop");
		this.cluster.withCommands.add("wiki");
		this.cluster.incomplete.add("wiki");
		after("save wiki", () -> List.of(this.cluster.changing, this.cluster.withCommands, this.cluster.incomplete)
			.forEach(Set::clear));
		assertThat(this.host.run(0, "backups run")).contains("Waiting for shop", "2 of 2");
		assertThat(this.cluster.steps).containsExactly("save wiki", "save wiki", "confirm wiki", "save shop",
				"confirm shop");
	}

	@Test
	void failedCopyIsRepeatedOnlyIfItsNodeThenStopsTheDatabase() {
		this.cluster.fields.putArray("failedDatabases").add("shop-db-1").add("wiki-db-1");
		this.cluster.incomplete.addAll(List.of("shop", "wiki"));
		this.cluster.unlabelled.add("shop");
		after("save shop", () -> this.cluster.incomplete.remove("shop"));
		assertThat(this.host.run(4, "backups run")).contains("shop is repeated with a stop", "1 of 2");
		assertThat(this.cluster.steps).containsExactly("save shop", "save shop", "confirm shop", "save wiki");
	}

	@Test
	void projectThatStaysBusyFailsAfterTheWait() {
		this.cluster.changing.add("shop");
		this.cluster.refused.add("shop");
		after("confirm wiki", () -> this.host.now = this.host.now
			.plusSeconds(this.cluster.node.requests.getLast().equals("GET /cluster/backups") ? 1800 : 0));
		assertThat(this.host.run(4, "backups run")).contains("Waiting for shop", "shop is refused", "1 of 2");
	}

	@Test
	void changedFileIsOnlyAWarning() {
		this.cluster.fields.putArray("notes").add("A log grew.");
		assertThat(this.host.run(0, "backups run")).contains("Warning: shop: A log grew.",
				"2 of 2 backups are complete");
		assertThat(this.cluster.nights).containsExactly("");
	}

	@Test
	void containerInTroubleIsReportedAndItsBackupCounts() {
		this.cluster.fields.putArray("problems").add("db is down.");
		assertThat(this.host.run(4, "backups run")).contains("db is down.", "2 of 2 backups are complete");
		assertThat(this.host.backups()).contains("shop,complete,-");
		assertThat(this.cluster.steps).contains("confirm shop");
		assertThat(this.cluster.nights).singleElement().asString().startsWith("shop is saved, but");
		assertThat(this.host.run(0, "backups run --unless-done")).contains("has just saved everything");
		CommandResult single = CommandResult.at(this.cluster.node, "backups", "create", "shop", "-o",
				this.home + "/shop.tar");
		assertThat(single.status()).isEqualTo(4);
		assertThat(single.err()).contains("db is down.");
	}

	@Test
	void snapshotWithoutItsResultDoesNotCountAndGoesInTheNextNight() throws IOException {
		Path fault = Files.createFile(this.home.resolve("fails-tag"));
		assertThat(this.host.run(1, "backups run")).contains("the storage refuses");
		assertThat(this.cluster.steps).containsExactly("save shop", "miss shop", "save wiki", "miss wiki");
		assertThat(this.host.backups()).isEmpty();
		Files.delete(fault);
		this.host.run(0, "backups run --unless-done");
		assertThat(this.host.backups()).hasSize(3).hasSameSizeAs(this.home.resolve("repository").toFile().list());
	}

	@Test
	void failedTryFailsTheRunAndTheNextOneRuns() {
		after("confirm shop", () -> this.cluster.refused.add("shop"));
		assertThat(this.host.run(4, "backups run --try")).contains("The trial of shop has failed");
		assertThat(this.host.backups()).contains("shop,complete,failed", "wiki,complete,worked");
		assertThat(this.cluster.restored).containsExactly("wiki");
	}

	@Test
	void runThatLosesItsLeaseSavesAndRemovesNothingMore() throws IOException {
		after("save shop", () -> this.cluster.holder = "other");
		assertThat(this.host.run(4, "backups run --try")).contains("has ended early");
		assertThat(this.cluster.steps).containsExactly("save shop", "confirm shop");
		assertThat(this.host.resticCalls()).noneMatch((call) -> call.matches("(forget|prune).*"));
		assertThat(this.cluster.nights).singleElement().asString().contains("has ended early");
	}

	@Test
	void tryThatLosesItsLeaseHasNoResultAndRemovesNoCopy() {
		after("try shop", () -> this.cluster.holder = "other");
		this.host.run(4, "backups run --try");
		assertThat(this.cluster.steps).endsWith("try shop");
		assertThat(this.host.backups()).contains("shop,complete,-", "wiki,complete,-");
	}

	@ParameterizedTest
	@CsvSource({ "59, 0, 3", "60, 4, 2" })
	void runWithoutRenewalsGoesOnUntilItsLeaseExpires(int seconds, int status, int backups) {
		Instant later = this.host.now.plusSeconds(seconds);
		this.cluster.isDown = (request) -> {
			boolean isDown = this.cluster.steps.contains("save wiki") && request.endsWith("/lease");
			if (isDown) {
				this.host.now = later;
			}
			return isDown;
		};
		this.host.run(status, "backups run");
		assertThat(this.host.backups()).hasSize(backups);
	}

	@Test
	void dryRunTakesNoLeaseAndSavesNothing() {
		this.cluster.node.json("/cluster/backups/preview", "{}");
		assertThat(this.host.run(0, "backups run --dry-run")).contains("2 of 2 backups would be complete");
		assertThat(this.cluster.node.requests).noneMatch((request) -> request.contains("/lease"));
		assertThat(this.host.backups()).isEmpty();
	}

	@Test
	void repeatedSetupChangesOnlyTheGivenOptions() {
		this.host.run(0, "backups setup fake:storage --try --live");
		this.host.run(0, "backups setup fake:storage --keep-weeks 12");
		assertThat(this.home.resolve("nightly.env")).content().contains("TRY='true'", "LIVE='true'", "WEEKS='12'");
		this.host.run(0, "backups setup fake:storage --live=false");
		assertThat(this.home.resolve("nightly.env")).content().contains("TRY='true'", "LIVE='false'", "WEEKS='12'");
	}

	@Test
	void setupWarnsOfATemporaryKeyAndDropsItsTokenWithTheNextKey() {
		String setup = "backups setup s3:http://127.0.0.1:1/bucket";
		this.host.env.putAll(Map.of("AWS_ACCESS_KEY_ID", "temporary", "AWS_SESSION_TOKEN", "token"));
		assertThat(this.host.run(0, setup)).contains("it is temporary");
		this.host.env.keySet().removeIf((name) -> name.startsWith("AWS_"));
		assertThat(this.host.run(0, setup)).contains("it is temporary");
		this.host.env.put("AWS_ACCESS_KEY_ID", "permanent");
		assertThat(this.host.run(0, setup)).doesNotContain("it is temporary");
		assertThat(this.home.resolve("nightly.env")).content()
			.contains("permanent")
			.doesNotContain("AWS_SESSION_TOKEN");
	}

	@Test
	void setupThatNeedsTheShellsAgentFailsAndKeepsTheEarlierOne() throws IOException {
		Files.createFile(this.home.resolve("needs-agent"));
		this.host.env.put("SSH_AUTH_SOCK", this.home + "/agent");
		assertThat(this.host.run(1, "backups setup fake:other")).contains("no SSH agent", "Permission denied");
		assertThat(this.home.resolve("nightly.env")).content().contains("fake:storage");
		Files.writeString(this.home.resolve("nightly.env"), "export SSH_AUTH_SOCK='" + this.home + "/agent'\n",
				StandardOpenOption.APPEND);
		this.host.run(0, "backups setup fake:other");
	}

	@Test
	void appendOnlyRepositoryListsEachBackupOnceAndIsTidiedWhenItMay() throws IOException {
		Path rule = Files.createFile(this.home.resolve("append-only"));
		assertThat(this.host.run(0, "backups run --try")).contains("is append-only");
		assertThat(this.host.backups()).containsExactly("shop,complete,worked", "wiki,complete,worked",
				"cluster,complete,-");
		Files.delete(rule);
		assertThat(this.host.run(0, "backups run")).doesNotContain("append-only");
		assertThat(this.host.resticCalls()).contains("prune");
		assertThat(this.host.backups()).hasSize(6);
	}

	private void after(String step, Runnable change) {
		this.cluster.isDown = (request) -> {
			if (this.cluster.steps.contains(step)) {
				change.run();
			}
			return false;
		};
	}

}
