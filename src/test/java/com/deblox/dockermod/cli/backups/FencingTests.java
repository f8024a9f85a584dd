package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.archive.BackupChecksums;
import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.archive.ClusterHosts;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cluster has replaced the project shop of host a, which runs on apart with the same
 * repository.
 */
@Slow
class FencingTests {

	private static final String HOUR = "backups run --hourly --unless-done";

	private final FakeBackupCluster apart = new FakeBackupCluster("a");

	private final FakeBackupCluster cluster = new FakeBackupCluster("b");

	private final Path home;

	private final BackupHost host;

	FencingTests(@TempDir Path home) throws IOException {
		this.home = home;
		this.host = new BackupHost(home);
		this.apart.projects.put("shop", "old rows");
		this.apart.secret = "old";
		run(this.apart, 0, "backups setup fake:storage --hourly");
		this.cluster.id = this.apart.id;
		this.cluster.projects.put("shop", "new rows");
		this.cluster.secret = "new";
		this.cluster.losses.add(loss(1000, true, "shop"));
	}

	@AfterEach
	void close() {
		this.apart.close();
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(ints = { -100, 0, 100 })
	void backupOfReplacedDataIsNotTheLatestWhateverItsClockSays(int days) {
		saveBeforeAndAfterTheLoss();
		this.host.now = this.host.now.plus(Duration.ofDays(days));
		assertThat(run(this.apart, 4, HOUR)).contains("The cluster has replaced a");
		this.host.now = this.host.now.minus(Duration.ofDays(days));
		assertThat(results("shop")).containsExactlyInAnyOrder("a,complete", "b,complete", "a,replaced");
		assertRestores(Map.of("shop", "new rows"), "new");
	}

	@Test
	void backupOfReplacedDataMakesNoRunNeedlessAndIsReported() {
		saveBeforeAndAfterTheLoss();
		run(this.apart, 4, HOUR);
		assertThat(this.cluster.replacedWriters).isEmpty();
		assertThat(run(this.cluster, 0, HOUR)).doesNotContain("has just saved");
		assertThat(this.cluster.steps).filteredOn("save shop"::equals).hasSize(2);
		assertThat(this.cluster.replacedWriters).containsExactly(Map.entry("a", this.host.now.toEpochMilli()));
	}

	@Test
	void runThatFindsNoFenceYetTrustsNoRecentBackup() {
		run(this.apart, 0, HOUR);
		assertThat(run(this.cluster, 0, HOUR)).doesNotContain("has just saved");
		assertThat(run(this.cluster, 0, HOUR)).contains("has just saved everything");
		assertRestores(Map.of("shop", "new rows"), "new");
	}

	@Test
	void restoreFencesTheHostBeforeTheClusterHasMadeABackup() {
		run(this.apart, 0, "backups run");
		restoreShop();
		this.apart.projects.put("shop", "stray rows");
		this.host.nextNight();
		run(this.apart, 4, "backups run");
		assertRestores(Map.of("shop", "old rows"), "old");
	}

	@Test
	void restoreFromAFileFencesTheHostAtOnce() throws IOException {
		run(this.apart, 0, "backups run");
		Path archive = Files.write(this.home.resolve("shop.tar"), new BackupChecksums()
			.end(JsonMapper.shared().valueToTree(Map.of("format", 1, "kind", "project", "name", "shop"))));
		this.cluster.node.json("/cluster/backups/restore", "{\"complete\": true, \"started\": true}");
		this.host.env.put("RESTIC_REPOSITORY", "fake:storage");
		run(this.cluster, 0, "backups restore " + archive + " --replace");
		this.apart.projects.put("shop", "stray rows");
		this.host.nextNight();
		run(this.apart, 4, "backups run");
		assertRestores(Map.of("shop", "old rows"), "old");
	}

	@Test
	void backupFromJustBeforeTheLossMakesNoRunNeedless() {
		run(this.apart, 0, HOUR);
		restoreShop();
		assertThat(run(this.cluster, 0, HOUR)).doesNotContain("has just saved");
	}

	@Test
	void replacedHostRemovesNothing() throws IOException {
		saveBeforeAndAfterTheLoss();
		Files.writeString(this.home.resolve("restic.log"), "");
		run(this.apart, 4, "backups run --try");
		assertThat(this.host.resticCalls()).noneMatch((call) -> call.matches("(forget|prune|check).*"))
			.noneMatch((call) -> call.contains(StoredBackup.COMPLETE));
		assertThat(this.apart.nights.getLast()).contains("The cluster has replaced a");
	}

	@Test
	void backupsOfAnOlderVersionAreKnownByTheirHostAndLeaveThePolicyOfRestic() throws IOException {
		this.apart.daemon = "";
		saveBeforeAndAfterTheLoss();
		run(this.apart, 0, "backups run --hourly");
		this.host.nextNight();
		run(this.apart, 0, "backups run --hourly");
		assertThat(results("shop")).containsExactly("a,complete", "b,complete", "a,replaced", "a,replaced");
		assertRestores(Map.of("shop", "new rows"), "new");
		Files.writeString(this.home.resolve("restic.log"), "");
		this.host.now = this.host.now.plusSeconds(1);
		run(this.cluster, 0, "backups run");
		assertThat(results("shop")).containsExactly("a,complete", "b,complete", "a,replaced", "b,complete");
		assertThat(this.host.resticCalls()).map((call) -> call.replaceFirst("^(\\S+ \\S+ [^ ,]+).*", "$1"))
			.containsSubsequence("tag --add result=replaced", "forget --tag dockermod");
	}

	@Test
	void projectThatIsNotRestoredYetStillCounts() {
		saveBeforeAndAfterTheLoss();
		this.apart.projects.put("blog", "posts");
		run(this.apart, 4, HOUR);
		this.cluster.losses.set(0, loss(1000, true, "shop", "blog"));
		run(this.cluster, 0, HOUR);
		this.host.nextNight();
		run(this.apart, 4, HOUR);
		assertThat(results("blog")).containsExactly("a,complete", "a,replaced");
	}

	@Test
	void hostCountsAgainOnceItHasRejoinedAndUntilItsNextLoss() {
		saveBeforeAndAfterTheLoss();
		run(this.apart, 4, HOUR);
		this.apart.losses.add(loss(1000, false));
		run(this.apart, 0, HOUR);
		assertThat(this.apart.replacedWriters).containsExactly(Map.entry("a", 0L));
		// the record of a return expires
		this.apart.losses.clear();
		run(this.apart, 0, "backups run --hourly");
		this.cluster.losses.set(0, loss(2000, true, "shop"));
		run(this.cluster, 0, HOUR);
		this.apart.losses.add(loss(1000, false));
		run(this.apart, 4, HOUR);
		assertThat(results("shop")).containsExactly("a,complete", "b,complete", "a,replaced", "a,complete",
				"a,complete", "b,complete", "a,replaced");
	}

	@Test
	void newInstallationUnderTheOldNameCounts() {
		saveBeforeAndAfterTheLoss();
		this.apart.daemon = "another";
		run(this.apart, 0, HOUR);
		assertThat(results("shop")).endsWith("a,complete");
	}

	@Test
	void restoredClusterReplacesTheFormerOneWithItsFirstBackup() {
		this.cluster.losses.clear();
		this.cluster.projects.clear();
		run(this.apart, 0, "backups run");
		run(this.cluster, 0, "cluster restore fake:storage");
		this.host.nextNight();
		run(this.apart, 0, HOUR);
		this.cluster.projects.put("shop", "new rows");
		run(this.cluster, 0, HOUR);
		assertThat(run(this.apart, 4, HOUR)).contains("has taken over the repository", "--reclaim");
		assertRestores(Map.of("shop", "new rows"), "old");
	}

	@Test
	void clusterReclaimsItsRepositoryFromAnExercise() {
		this.cluster.losses.clear();
		this.cluster.projects.clear();
		run(this.apart, 0, "backups run");
		run(this.cluster, 0, "cluster restore fake:storage");
		assertThat(run(this.cluster, 0, "backups setup fake:storage")).contains("only an exercise");
		this.host.nextNight();
		run(this.cluster, 0, HOUR);
		run(this.apart, 4, HOUR);
		this.host.nextNight();
		this.apart.projects.put("shop", "true rows");
		assertThat(run(this.apart, 0, "backups run --reclaim")).contains("count again");
		this.host.nextNight();
		assertThat(run(this.cluster, 4, HOUR)).contains("has taken over the repository");
		assertRestores(Map.of("shop", "true rows"), "old");
		assertThat(run(this.apart, 0, HOUR + " --reclaim")).contains("No other cluster");
		assertThat(this.apart.replacedWriters).containsEntry("b", this.host.now.toEpochMilli());
		// a mistake can be undone in the same way
		this.host.nextNight();
		run(this.cluster, 0, HOUR + " --reclaim");
		run(this.apart, 4, HOUR);
	}

	@Test
	void hostThatARecoveryHasReplacedReclaimsNothing() {
		saveBeforeAndAfterTheLoss();
		assertThat(run(this.apart, 1, "backups run --reclaim")).contains("The cluster has replaced a");
		run(this.apart, 4, HOUR);
	}

	@Test
	void restoreOfTheClusterTakesAReplacedHostIntoService() {
		this.cluster.losses.set(0, loss(Long.MAX_VALUE, true, "shop"));
		saveBeforeAndAfterTheLoss();
		this.apart.projects.clear();
		run(this.apart, 0, "cluster restore fake:storage");
		run(this.apart, 0, HOUR);
		assertThat(results("shop")).endsWith("a,complete");
	}

	private void saveBeforeAndAfterTheLoss() {
		run(this.apart, 0, "backups run");
		this.host.nextNight();
		run(this.cluster, 0, "backups run");
		this.host.nextNight();
	}

	private void restoreShop() {
		this.cluster.node.json("/cluster/backups/restore", "{\"complete\": true, \"started\": true}");
		this.host.env.put("RESTIC_REPOSITORY", "fake:storage");
		run(this.cluster, 0, "backups restore shop --at latest --replace");
	}

	private void assertRestores(Map<String, String> projects, String secret) {
		try (FakeBackupCluster next = new FakeBackupCluster("c")) {
			run(next, 0, "cluster restore fake:storage");
			assertThat(next.projects).isEqualTo(projects);
			assertThat(next.secret).isEqualTo(secret);
		}
	}

	private static ClusterHosts.Loss loss(long time, boolean gone, String... projects) {
		return new ClusterHosts.Loss("a", "daemon-a", time, gone,
				Stream.of(projects).map((name) -> new BackupSubject("project", name, "", "")).toList());
	}

	private List<String> results(String project) {
		return this.host.run(0, "backups -p " + project + " --format {{.Node}},{{.Result}}").lines().toList();
	}

	private String run(FakeBackupCluster side, int status, String words) {
		this.host.connect(side);
		return this.host.run(status, words);
	}

}
