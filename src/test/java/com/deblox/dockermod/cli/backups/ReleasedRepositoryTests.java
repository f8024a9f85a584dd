package com.deblox.dockermod.cli.backups;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.backups.archives.BackupContents;
import com.deblox.dockermod.cli.backups.cluster.LeaseHolder;
import com.deblox.dockermod.cli.backups.recovery.HostCpus;
import com.deblox.dockermod.cli.backups.recovery.RecoveryPlan;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.repository.PartialBackup;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.RepositoryContents;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * What the snapshots in a repository mean, and which of them a restore chooses.
 */
class ReleasedRepositoryTests {

	@Test
	void tagsOfSnapshotsKeepTheirMeaning() throws IOException {
		assertThat(Released.samples("restic-snapshot")).isNotEmpty().allSatisfy((sample) -> {
			sample.pin("written", sample::written);
			StoredBackup backup = StoredBackup.of(CliJson.read(sample.written()));
			assertThat(backup.subject()).isEqualTo(new BackupSubject("project", "shop", "@dev", "node1"));
			assertThat(backup.tried()).isEqualTo(StoredBackup.WORKED);
			assertThat(new BackupContents(backup).sharedWith(new BackupContents(backup))).containsExactly("share.copy",
					"shop_data", "/srv/shop");
			assertThat(new BackupContents(backup).secretVersions()).containsExactly("5e");
			assertThat(
					List.of(new BackupContents(backup).wasStopped(), new BackupContents(backup).hasExternalVolumes()))
				.containsOnly(true);
			assertThat(new NightlySettings(Path.of(""), Map.of()).weeks(List.of(backup))).isEqualTo(52);
			assertThat(backup.mark()).isEqualTo("upload=3f");
			assertThat(backup.file()).isEqualTo("/" + StoredBackup.fileOf(backup.subject()));
			assertThat(List.of(backup.isComplete(), backup.starts(), backup.size(), backup.shownTime()))
				.isEqualTo(List.of(true, true, 7L, "2026-01-02T02:04:05Z"));
		});
	}

	@Test
	void fencesKeepTheirMeaning() throws IOException {
		assertThat(Released.samples("restic-fence")).isNotEmpty().allSatisfy((sample) -> {
			sample.pin("written", sample::written);
			assertThat(
					new RepositoryContents(CliJson.read(sample.written()).valueStream().map(StoredBackup::of).toList())
						.finished())
				.map((one) -> one.key() + " " + one.value("result"))
				.containsExactly("01 complete", "03 replaced", "04 replaced", "05 replaced", "06 complete",
						"07 complete", "09 replaced");
		});
	}

	@Test
	void partialBackupsKeepTheirMeaning() throws IOException {
		assertThat(Released.samples("partial-backup")).isNotEmpty().allSatisfy((sample) -> {
			sample.pin("written", sample::written);
			JsonNode written = CliJson.read(sample.written());
			StoredBackup hour = StoredBackup
				.choose(new RepositoryContents(written.path("snapshots").valueStream().map(StoredBackup::of).toList())
					.finished(), "latest", clockOn(3))
				.orElseThrow();
			assertThat(new PartialBackup(hour).describe()).contains("files, /srv/up is from 2026-01-02T03:00:00Z");
			assertThat(new BackupContents(hour).volumes()).containsExactly("db", "files");
			BackupManifest manifest = BackupManifest.of(written.path("manifest"));
			assertThat(manifest.deferred()).isEqualTo(hour.deferred());
			assertThat(manifest.unexpectedErrors()).containsExactly("the-error");
		});
	}

	@Test
	void cpusOfABackupKeepTheirFieldAndTheirTag() throws IOException {
		assertThat(Released.samples("backup-cpus")).isNotEmpty().allSatisfy((sample) -> {
			sample.pin("written", sample::written);
			JsonNode written = CliJson.read(sample.written());
			assertThat(BackupContents.tagsOf(BackupManifest.of(written.path("manifest"))))
				.containsAll(CliJson.texts(written, "tags"));
		});
	}

	@Test
	void holderOfTheLeaseKeepsItsMeaning() throws IOException {
		assertThat(Released.samples("nightly-lease")).isNotEmpty().allSatisfy((sample) -> {
			sample.pin("written", sample::written);
			assertThat(new LeaseHolder(sample.written()).is(LeaseHolder.BACKUP)).isTrue();
			assertThat(new LeaseHolder(sample.written()).describe()).contains("at node1 since 2026-01-02T03:04:05Z");
		});
	}

	@Slow
	@Test
	void planTakesTheLastCompleteBackupOfWhatTheClusterHad() throws IOException {
		for (Sample sample : Released.samples("cluster-backup")) {
			sample.pin("written", sample::written);
			Repository repository = mock();
			StoredBackup cluster = backup(5, "kind=cluster,name=cluster,result=complete");
			StoredBackup shop = backup(2, "kind=project,name=shop,result=complete,host=a,size=9");
			StoredBackup removed = backup(1, "kind=project,name=removed,result=complete");
			StoredBackup later = backup(6, "kind=project,name=later,result=complete,host=b,size=5");
			given(repository.backups()).willReturn(
					List.of(removed, shop, backup(4, "kind=project,name=shop,result=incomplete"), cluster, later));
			given(repository.open(cluster))
				.willAnswer((call) -> new ByteArrayInputStream(sample.written().getBytes(StandardCharsets.UTF_8)));
			RecoveryPlan plan = RecoveryPlan.of(repository, "latest", List.of(), clockOn(9));
			assertThat(plan.backups()).containsExactly(later, shop);
			assertThat(plan.leftOut()).containsExactly(removed);
			assertThat(plan.missing()).extracting(BackupSubject::fullName).containsExactly("ann/blog");
			assertThat(plan.cluster().secrets()).containsExactly("the-secret");
			assertThat(plan.assign(List.of("x", "y"), Map.of(), Map.of(), new HostCpus(Map.of())))
				.isEqualTo(Map.of("a", "x", "b", "y", "c", "y"));
			assertThat(plan.assign(List.of("b", "x"), Map.of("c", "x"), Map.of("c", "b"), new HostCpus(Map.of())))
				.isEqualTo(Map.of("a", "x", "b", "b", "c", "x"));
			assertThat(plan.assign(List.of("x", "y"), Map.of(), Map.of("a", "y", "b", "gone"), new HostCpus(Map.of())))
				.isEqualTo(Map.of("a", "y", "b", "x", "c", "x"));
			assertThat(plan.containers()).extracting(BackupSubject::name).containsExactly("lone");
			for (String at : List.of(cluster.shownTime(), cluster.shortId())) {
				assertThat(RecoveryPlan.of(repository, at, List.of(), clockOn(9)).backups()).containsExactly(shop);
			}
		}
	}

	@Test
	void backupFromTheFutureIsNotTakenForTheLatest() {
		List<StoredBackup> backups = List.of(backup(1, "result=complete"), backup(8, "result=complete"));
		assertThatThrownBy(() -> StoredBackup.choose(backups, "latest", clockOn(2))).hasMessageContaining("--at now");
		assertThat(StoredBackup.choose(backups, "now", clockOn(2))).contains(backups.getFirst());
	}

	@Test
	void dayIncludesItsNight() {
		List<StoredBackup> backups = List.of(backup(1, "result=complete"), backup(2, "result=complete"),
				backup(3, "result=complete"));
		assertThat(List.of("2026-01-02", " 2026-01-02 ", "yesterday", "Yesterday"))
			.allSatisfy((at) -> assertThat(StoredBackup.choose(backups, at, clockOn(3))).contains(backups.get(1)));
		assertThat(List.of("TODAY", "Latest"))
			.allSatisfy((at) -> assertThat(StoredBackup.choose(backups, at, clockOn(3))).contains(backups.get(2)));
	}

	private static Clock clockOn(int day) {
		return Clock.fixed(Instant.parse("2026-01-0" + day + "T12:00:00Z"), ZoneOffset.UTC);
	}

	private static StoredBackup backup(int day, String tags) {
		return new StoredBackup(String.valueOf(day).repeat(64), Instant.parse("2026-01-0" + day + "T03:00:00.5Z"),
				"/file", List.of(tags.split(",", -1)));
	}

}
