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

	/** The other side of a split. */
	private final MemoryMap<BackupRecord> there = new MemoryMap<>();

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
	void clusterWithoutASetupRemembersItsRefusalUntilASetupAndGetsNoId() {
		at(0).addSuccessors(Map.of());
		assertThat(at(0).state()).as("after a recovery from files").isEqualTo("undecided");
		on(this.there, 0).expect(false);
		NightlyBackups later = on(this.there, 24 * 365);
		this.there.tidy();
		assertThat(later.state()).isEqualTo("declined");
		assertThat(later.clusterId()).isEmpty();
		assertThat(this.there.map.copy().all().keySet()).allMatch(BackupRecords::outlivesHosts);
		later.expect(true);
		assertThat(later.state()).isEqualTo("expected");
	}

	@Test
	void setupThroughANodeOfTheReleaseEndsARefusal() {
		at(0).expect(false);
		writeAsRelease(1, Map.of(), List.of());
		assertThat(at(2).records().isDeclined()).isFalse();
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
	void nightThatEndsInASplitErasesNoSuccessorAndNoAwaitedRestore() {
		at(0).expect(true);
		at(0).addSuccessors(Map.of("first", "second", "back", "second"));
		merge();
		at(1).addSuccessors(Map.of("first", "third", "back", "back", "lost", "third"));
		at(1).await("now", List.of(SHOP));
		on(this.there, 2).ended("no storage");
		merge();
		assertThat(at(3).successors()).isEqualTo(Map.of("first", "third", "lost", "third"));
		assertThat(at(3).recovery().awaited()).containsExactly(SHOP);
		assertThat(at(3).problems()).extracting(Problem::output).containsExactly("no storage");
	}

	@Test
	void nightThatEndsInASplitDoesNotAwaitAFinishedRestoreAgain() {
		at(0).expect(true);
		at(0).await("now", List.of(SHOP));
		merge();
		at(1).restored(SHOP, true, "", "");
		on(this.there, 2).ended("");
		merge();
		assertThat(at(3).recovery().awaited()).isEmpty();
	}

	@Test
	void bothSidesOfASplitKeepTheirSuccessors() {
		at(0).expect(true);
		merge();
		at(1).addSuccessors(Map.of("first", "a"));
		on(this.there, 2).addSuccessors(Map.of("second", "b"));
		merge();
		assertThat(at(3).successors()).isEqualTo(Map.of("first", "a", "second", "b"));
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

	@Test
	void recordOfTheReleaseIsTakenOverWithoutOutrankingTheOtherSide() {
		writeAsRelease(0, Map.of("first", "second", "kept", "second"), List.of(SHOP));
		merge();
		at(1).addSuccessors(Map.of("first", "third"));
		at(1).restored(SHOP, true, "", "");
		on(this.there, 2).ended("");
		merge();
		assertThat(at(3).successors()).isEqualTo(Map.of("first", "third", "kept", "second"));
		assertThat(at(3).recovery().awaited()).isEmpty();
	}

	@Test
	void changesOfANodeOfTheReleaseCountAlsoAfterTheNextNight() {
		at(0).addSuccessors(Map.of("first", "second", "back", "second"));
		at(0).await("now", List.of(SHOP));
		given(this.nodes.up()).willReturn(List.of(new NodeName("back")));
		writeAsRelease(1, Map.of("first", "third", "added", "third"), List.of());
		for (int hour : List.of(2, 3)) {
			assertThat(at(hour).successors()).isEqualTo(Map.of("first", "third", "added", "third"));
			assertThat(at(hour).recovery().awaited()).isEmpty();
			at(hour).ended("");
			given(this.nodes.up()).willReturn(List.of());
		}
	}

	@Test
	void nightOfANodeOfTheReleaseInASplitErasesNoNewSuccessor() {
		at(0).addSuccessors(Map.of("first", "second"));
		writeAsRelease(1, Map.of(), List.of());
		assertThat(at(2).successors()).isEqualTo(Map.of("first", "second"));
	}

	@Test
	void recordOfTheClusterAloneHasAllForANodeOfTheRelease() {
		at(0).addSuccessors(Map.of("first", "second"));
		at(0).await("now", List.of(SHOP));
		this.there.receive(at(0).records().get(BackupSubject.CLUSTER));
		assertThat(on(this.there, 1).successors()).isEqualTo(Map.of("first", "second"));
		assertThat(on(this.there, 1).recovery().awaited()).containsExactly(SHOP);
	}

	@Test
	void separateRecordsAreBackedUpAndNeitherShownNorRemoved() {
		at(0).addSuccessors(Map.of("first", "second"));
		at(0).await("now", List.of(SHOP));
		BackupRecords later = at(24 * 365).records();
		this.here.tidy();
		assertThat(this.here.map.copy().all().keySet()).hasSize(3).allMatch(BackupRecords::outlivesHosts);
		assertThat(List.of(later.problems(), later.setups(), later.restored())).allMatch(List::isEmpty);
	}

	/** Such a node has only the record of the cluster, and drops unknown fields. */
	private void writeAsRelease(int hour, Map<String, String> successors, List<BackupSubject> awaited) {
		at(hour).records()
			.write(BackupSubject.CLUSTER, (last) -> last.with(new BackupRecord.Nightly("id", true, List.of(),
					successors, new BackupRecord.Recovery("now", awaited), null)));
	}

	private void merge() {
		this.here.map.copy().all().values().forEach(this.there::receive);
		this.there.map.copy().all().values().forEach(this.here::receive);
	}

	private NightlyBackups at(int hour) {
		return on(this.here, hour);
	}

	private NightlyBackups on(MemoryMap<BackupRecord> side, int hour) {
		Clock clock = Clock.offset(Released.CLOCK, Duration.ofHours(hour));
		side.clock = clock;
		given(this.nodes.self()).willReturn(new NodeName("a"));
		return new NightlyBackups(new BackupRecords(side.map, mock(), clock), this.nodes, clock);
	}

}
