package com.deblox.dockermod.features.nightly;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link NightlyBackups}.
 */
class NightlyBackupsTests {

	private BackupRecord stored = new BackupRecord(BackupSubject.CLUSTER, 0, 0, "", null, null, null);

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

	private NightlyBackups at(int hour) {
		BackupRecords records = mock();
		given(records.get(any())).willAnswer((call) -> this.stored);
		willAnswer((call) -> {
			this.stored = call.<UnaryOperator<BackupRecord>>getArgument(1).apply(this.stored);
			return null;
		}).given(records).change(any(), any());
		Nodes nodes = mock();
		given(nodes.self()).willReturn(new NodeName("a"));
		return new NightlyBackups(records, nodes, Clock.offset(Released.CLOCK, Duration.ofHours(hour)));
	}

}
