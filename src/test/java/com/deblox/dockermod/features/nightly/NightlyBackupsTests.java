package com.deblox.dockermod.features.nightly;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link NightlyBackups}.
 */
class NightlyBackupsTests {

	private static final BackupSubject SHOP = new BackupSubject("project", "shop", "", "");

	private final MemoryMap<BackupRecord> here = new MemoryMap<>();

	private final Nodes nodes = mock();

	@Test
	void removalOfTheCopySparesVolumesWithSimilarNames() {
		assertThat(CopyRemoval.belongsTo("try-1", "try-1", "try-1_data")).isTrue();
		assertThat(CopyRemoval.belongsTo("try-1", "", "try-1.unfinished.dockermod-old-3f")).isTrue();
		assertThat(CopyRemoval.belongsTo("try-1", "try-1_kept", "try-1_kept_data")).isFalse();
		assertThat(CopyRemoval.belongsTo("try-1", "", "try-1_data.saved")).isFalse();
	}

	@Test
	void nightWithoutABackupIsAProblemWhileOneIsExpected() {
		assertThat(at(0).problems()).isEmpty();
		at(0).expect(true);
		String id = at(0).clusterId();
		// a run that starts, and never ends
		at(24).expect(true);
		assertThat(at(25).problems()).isEmpty();
		assertThat(at(26).problems()).extracting(Problem::kind).containsExactly(Problem.Kind.BACKUP_OVERDUE);
		at(48).ended("no storage");
		assertThat(at(49).problems()).extracting(Problem::output).containsExactly("no storage");
		at(50).ended("");
		assertThat(at(75).problems()).isEmpty();
		at(75).expect(false);
		assertThat(at(200).problems()).isEmpty();
		assertThat(at(200).clusterId()).hasSize(12).isEqualTo(id);
	}

	@Test
	void restoredClusterShowsNoOldFailureAndStillExpectsANight() {
		at(0).expect(true);
		at(1).ended("no storage");
		at(2).forgetImportedFailure();
		assertThat(at(2).problems()).isEmpty();
		assertThat(at(28).problems()).extracting(Problem::kind).containsExactly(Problem.Kind.BACKUP_OVERDUE);
	}

	@Test
	void formerNamesPassOnInASecondRestore() {
		at(0).expect(true);
		at(0).addSuccessors(Map.of("first", "second", "same", "same"));
		at(0).addSuccessors(Map.of("second", "third"));
		assertThat(at(0).successors()).isEqualTo(Map.of("first", "third", "second", "third"));
	}

	@Test
	void successorNeedsNoNightlyBackup() {
		at(0).addSuccessors(Map.of("first", "second"));
		assertThat(at(0).successors()).isEqualTo(Map.of("first", "second"));
		assertThat(at(200).problems()).isEmpty();
	}

	@Test
	void onlyANightChangesTheTimeOfTheLastNight() {
		at(0).expect(true);
		at(1).ended("no storage");
		at(2).addSuccessors(Map.of("first", "second"));
		at(2).await("now", List.of(SHOP));
		assertThat(at(2).records().get(BackupSubject.CLUSTER).changed())
			.isEqualTo(Released.CLOCK.millis() + Duration.ofHours(1).toMillis() + 2);
	}

	private NightlyBackups at(int hour) {
		return on(this.here, hour);
	}

	private NightlyBackups on(MemoryMap<BackupRecord> side, int hour) {
		Clock clock = Clock.offset(Released.CLOCK, Duration.ofHours(hour));
		side.clock = clock;
		given(this.nodes.self()).willReturn(new NodeName("a"));
		return new NightlyBackups(new BackupRecords(side.map, mock(), null, clock), this.nodes, clock);
	}

}
