package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.archive.ClusterHosts;
import com.deblox.dockermod.cli.backups.cluster.LeaseHolder;
import com.deblox.dockermod.cli.backups.repository.DeadHosts;
import com.deblox.dockermod.cli.backups.repository.RepositoryContents;
import com.deblox.dockermod.cli.backups.repository.ResticLock;
import com.deblox.dockermod.cli.backups.repository.ResticLocks;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Who waits for whom: the lease of the runs, and the locks of restic. */
@Slow
class PrecedenceTests {

	private static final Instant LOST = Instant.parse("2026-01-01T02:50:00Z");

	private final FakeBackupCluster cluster = new FakeBackupCluster("a");

	private final Path home;

	private final BackupHost host;

	PrecedenceTests(@TempDir Path home) throws IOException {
		this.home = home;
		this.cluster.projects.putAll(Map.of("shop", "orders", "wiki", "pages"));
		this.host = new BackupHost(home);
		this.host.connect(this.cluster);
		this.host.run(0, "backups setup fake:storage");
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void restoreTakesTheLeaseFromABackup() {
		this.host.run(0, "backups run");
		try (FakeBackupCluster next = new FakeBackupCluster("b")) {
			next.holder = LeaseHolder.of(LeaseHolder.BACKUP, "c", LOST).text();
			this.host.connect(next);
			assertThat(this.host.run(0, "cluster restore fake:storage")).contains("A backup is under way");
			assertThat(next.projects).containsOnlyKeys("shop", "wiki");
		}
	}

	@Test
	void backupSaysForWhomItWaitsAndGoesOnAfterARestore() {
		AtomicInteger requests = new AtomicInteger();
		this.cluster.isDown = (request) -> {
			if (this.cluster.steps.contains("confirm shop") && request.endsWith("/lease")) {
				// a renewal, the release, and two attempts of the next run
				switch (requests.incrementAndGet()) {
					case 1 -> this.cluster.holder = LeaseHolder.of(LeaseHolder.RESTORE, "b", LOST).text();
					case 4 -> this.cluster.holder = "";
					default -> {
					}
				}
			}
			return false;
		};
		assertThat(this.host.run(0, "backups run")).contains("A restore goes first", "2 of 2 backups are complete",
				"Waiting for the restore that has run at b since " + LOST + ". To end it, interrupt its command.");
		assertThat(this.cluster.steps).containsOnlyOnce("save shop", "save wiki");
		assertThat(this.cluster.nights).containsExactly("");
	}

	@Test
	void runRemovesTheLockOfAHostThatWasDeclaredDead() throws IOException {
		this.cluster.losses.add(new ClusterHosts.Loss("b", "daemon-b", LOST.toEpochMilli(), true, List.of()));
		lock("1", json("b"));
		assertThat(this.host.run(0, "backups run --hourly")).doesNotContain("Waiting");
		assertThat(this.home.resolve("locks")).doesNotExist();
	}

	@Test
	void emptyFileIsNoLock() throws IOException {
		lock("1", "");
		assertThat(this.host.run(0, "backups run --hourly")).doesNotContain("Waiting");
		assertThat(this.host.resticCalls()).doesNotContain("unlock --remove-all");
	}

	@Test
	void lockOfALivingResticKeepsAllLocksAndIsNamed() {
		ResticLocks locks = new ResticLocks((words) -> {
			assertThat(words).doesNotContain("--remove-all");
			return words.contains("cat") ? json(words.get(2)) : "dead\nliving\n";
		});
		assertThat(locks.clear((lock) -> lock.machine().equals("dead"))).hasSize(2)
			.anySatisfy((lock) -> assertThat(lock.describe()).contains("restic on living (process 7)", LOST.toString(),
					"restic unlock --remove-all"));
	}

	@ParameterizedTest
	@CsvSource({ "b, 0, true, true", "host-b, 0, true, true", "b, 120, true, false", "b, 0, false, false",
			"laptop, 0, true, false", "a, 0, true, false", "localhost, 0, true, false" })
	void lockIsDeadIfOnlyAHostThatIsGoneCanHaveMadeItBeforeItsLoss(String machine, int secondsLater, boolean isGone,
			boolean isDead) {
		DeadHosts dead = new DeadHosts(
				new ClusterHosts(Map.of("a", "1"), List.of("1"),
						List.of(new ClusterHosts.Loss("b", "2", LOST.toEpochMilli(), isGone, List.of()))),
				new RepositoryContents(List.of(part("host-b", "2"), part("localhost", "2"), part("localhost", "1"))));
		assertThat(dead.test(new ResticLock(machine, 7, LOST.plusSeconds(secondsLater)))).isEqualTo(isDead);
	}

	private static StoredBackup part(String machine, String daemon) {
		return new StoredBackup("", LOST, "",
				List.of("kind=cluster", "name=cluster", "writer=" + machine, "daemon=" + daemon));
	}

	private static String json(String machine) {
		return "{\"time\": \"" + LOST + "\", \"exclusive\": false, \"hostname\": \"" + machine + "\", \"pid\": 7}";
	}

	private void lock(String id, String json) throws IOException {
		Files.writeString(Files.createDirectories(this.home.resolve("locks")).resolve(id), json);
	}

}
