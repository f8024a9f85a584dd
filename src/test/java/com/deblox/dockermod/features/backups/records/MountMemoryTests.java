package com.deblox.dockermod.features.backups.records;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.problems.Problem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link MountMemory}. A mount is written as its source, whether it has files,
 * its file system, its birth, and Docker's time. A dash is unknown.
 */
class MountMemoryTests {

	private static final BackupSubject SHOP = new BackupSubject("project", "shop", "", "");

	private static final MoveOrder ORDER = new MoveOrder("name", "shop", null, null, null, List.of(), false);

	private static final NodeName A = new NodeName("a");

	private static final NodeName B = new NodeName("b");

	private static final String OLD = "data files - 1 1";

	private static final String NEW = "data files - 2 2";

	private final MemoryMap<BackupRecord> map = new MemoryMap<>();

	private final BackupSubjects subjects = mock();

	private final BackupRecords records = new BackupRecords(this.map.map, this.subjects, Clock.systemUTC());

	private final MountMemory memory = new MountMemory(this.records, Clock.systemUTC());

	MountMemoryTests() {
		BackupSubjects.Found shop = new BackupSubjects.Found(SHOP, A, List.of());
		given(this.subjects.find(ORDER)).willReturn(shop);
		given(this.subjects.find(SHOP)).willReturn(Optional.of(shop));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/srv/db files disk - - | /srv/db files disk - -  |
			/srv/db files disk - - | /srv/db files root - -  | another file system
			/srv/db files disk - - | /srv/db none root - -   | another file system
			/srv/db files disk 1 - | /srv/db files disk 2 -  | created anew
			/srv/db files disk - - | /srv/db files disk 2 -  |
			/srv/db none disk 1 -  | /srv/db none root 2 -   |
			/srv/db files disk - - | /srv/new files root - - |
			data files - 1 1       | data files - 2 1        | created anew
			data files - - 1       | data files - - 2        | created anew
			data files - 1 1       | data files - 1 2        |
			ID1 files - 1 1        | ID2 files - 2 2         | new anonymous volume
			ID1 files - 1 1        | data files - 2 2        |
			""")
	void dataStaysVanishedUntilItIsBack(String before, String after, @Nullable String reason) {
		assertThat(backUp(A, before)).isEmpty();
		for (int i = 0; i < 2; i++) {
			assertThat(backUp(A, after))
				.matches((error) -> (reason != null) ? error.contains(reason) : error.isEmpty());
		}
		assertThat(backUp(A, before)).isEmpty();
		assertThat(this.records.problems()).isEmpty();
	}

	@Test
	void newFilesInAnEmptiedFolderAreNotTheFormerOnes() {
		backUp(A, "/srv/up files disk - -");
		assertThat(backUp(A, "/srv/up none disk - -")).contains("has no files");
		assertThat(backUp(A, "/srv/up files disk - -")).contains("has lost all its files");
		this.memory.accept(ORDER);
		assertThat(backUp(A, "/srv/up files disk - -")).isEmpty();
	}

	@Test
	void fewerReplicasLoseNothing() {
		backUp(A, "ID1 files - 1 1", "ID2 files - 2 2");
		assertThat(backUp(A, "ID1 files - 1 1")).isEmpty();
	}

	@Test
	void problemNamesTheCommandThatEndsIt() {
		backUp(A, OLD);
		assertThat(this.memory.accept(ORDER)).as("before the loss").isFalse();
		backUp(A, NEW);
		assertThat(this.records.problems()).singleElement()
			.extracting(Problem::reason)
			.asString()
			.contains("data in data has vanished", "'dockermod backups create --forget shop'", Labels.BACKUP_LEAVE);
		assertThat(this.memory.accept(ORDER.of("project", "shop").withOwner("ann"))).isFalse();
		assertThat(this.memory.accept(ORDER)).isTrue();
		assertThat(this.records.problems()).isEmpty();
		assertThat(backUp(A, NEW)).isEmpty();
		assertThat(backUp(A, "data none - 2 2")).as("a second loss").isNotEmpty();
	}

	@Test
	void backupWithoutTheMountEndsTheProblemOnlyIfALabelLeavesItOut() {
		backUp(A, OLD);
		backUp(A, NEW);
		assertThat(backUp(A)).isEmpty();
		assertThat(this.records.problems()).hasSize(1);
		this.memory.compare(SHOP, A, List.of(), List.of("db:/data"));
		assertThat(this.records.problems()).isEmpty();
	}

	@Test
	void restoreEndsTheLossOfWhatItWrites() {
		backUp(A, OLD, "/srv/files/up files disk - -");
		backUp(A, NEW, "/srv/files/up none disk - -");
		this.memory.restored(SHOP.project(), "a", List.of("/srv/files"));
		assertThat(backUp(A, NEW, "/srv/files/up files root - -")).contains("in data").doesNotContain("/srv");
		this.memory.restored(SHOP.project(), "b", List.of("data"));
		assertThat(this.records.problems()).isEmpty();
		assertThat(backUp(A, NEW)).isEmpty();
	}

	@Test
	void restoreThatIsRolledBackNeitherCausesNorHidesALoss() {
		backUp(A, "data files - - 1");
		this.memory.restoring("a", List.of("data"));
		assertThat(backUp(A, "data files - - 2")).isEmpty();
		backUp(A, "data files - - 3");
		this.memory.restoring("a", List.of("data"));
		assertThat(backUp(A, "data files - - 4")).isNotEmpty();
	}

	@Test
	void moveThereAndBackIsNoLossAndHidesNone() {
		backUp(A, OLD);
		this.memory.moved(A, B, List.of("data"));
		this.memory.moved(B, A, List.of("data"));
		assertThat(backUp(A, NEW)).isEmpty();
		backUp(A, OLD);
		this.memory.moved(A, B, List.of("data"));
		this.memory.moved(A, B, List.of("data"));
		assertThat(backUp(B, "data files - 3 3")).isNotEmpty();
	}

	@Test
	void purgeForgetsOnlyItsProject() {
		backUp(A, OLD);
		this.memory.forget(new ProjectName("ann", "shop"));
		assertThat(backUp(A, NEW)).isNotEmpty();
		this.memory.forget(SHOP.project());
		assertThat(backUp(A, NEW)).isEmpty();
	}

	@Test
	void databaseThatIsInitialisedAnewInItsOwnVolumeHasVanished() {
		assertThat(backUp(A, "data files - 1 - first")).isEmpty();
		assertThat(backUp(A, "data files - 1 -")).as("while it is stopped").isEmpty();
		assertThat(backUp(A, "data files - 1 - second")).contains("initialised anew");
		assertThat(backUp(A, "data files - 1 - first third")).isEmpty();
	}

	@Test
	void factsThatNeverChangeDoNotExpire() {
		backUp(A, OLD);
		for (int days = 60; days < 400; days += 60) {
			this.map.clock = Clock.offset(Clock.systemUTC(), Duration.ofDays(days));
			MountMemory later = new MountMemory(new BackupRecords(this.map.map, this.subjects, this.map.clock),
					this.map.clock);
			this.map.tidy();
			assertThat(later.compare(SHOP, A, List.of(parse(NEW)), List.of())).hasSize(1);
		}
	}

	private String backUp(NodeName host, String... mounts) {
		String error = String.join(" ",
				this.memory.compare(SHOP, host, Stream.of(mounts).map(MountMemoryTests::parse).toList(), List.of())
					.stream()
					.map(MountMemory.Loss::error)
					.toList());
		this.records.note(ORDER, error);
		return error;
	}

	private static MountFacts parse(String mount) {
		String[] words = mount.replace("-", "").replace("ID", "a".repeat(63)).split(" ", -1);
		return new MountFacts(words[0], List.of(words[0].endsWith("up") ? "web:/uploads" : "db:/data"), true,
				words[1].equals("files"), words[2], words[3], words[4], List.of(words).subList(5, words.length), false);
	}

}
