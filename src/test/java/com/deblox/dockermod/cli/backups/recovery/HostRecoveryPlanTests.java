package com.deblox.dockermod.cli.backups.recovery;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.backups.archives.BackupContents;
import com.deblox.dockermod.cli.backups.cluster.HostRepositories;
import com.deblox.dockermod.cli.backups.recovery.RecoveryTable.Result;
import com.deblox.dockermod.cli.backups.recovery.RecoveryTable.Row;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class HostRecoveryPlanTests {

	private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

	private final HostLoss loss = new HostLoss("b", CliJson.read("""
			{"parts": [{"project": "shop", "active": true, "services": ["db"], "data": [{"source": "shop_data"}]},
			{"project": "wiki", "active": true, "data": [{"source": "wiki_data"}]},
			{"project": "front", "active": true, "hasReplicas": true, "services": ["web"]},
			{"project": "gone", "state": "given-up", "active": true, "services": ["web"]},
			{"project": "", "data": [{"source": "lent"}, {"source": "", "services": ["cache"]}]}]}"""));

	private final List<StoredBackup> backups = List.of(new StoredBackup("1", NOON, "shop.tar", List.of("kind=project",
			"name=shop", "volume=lent", "stopped", StoredBackup.STARTS, StoredBackup.COMPLETE)));

	@Test
	void ofRestoresDataStartsReplicasAndNamesTheRest() {
		HostRecoveryPlan plan = plan(List.of());
		assertThat(plan.backups()).singleElement()
			.matches((one) -> new BackupContents(one).isToStart(), "starts, because it ran at the loss");
		assertThat(plan.starts()).map((part) -> part.subject().name()).containsExactly("front");
		assertThat(plan.missing()).map(BackupSubject::name).containsExactly("wiki");
		assertThat(plan.containers()).map(BackupSubject::name).containsExactly("cache");
		assertThat(plan(List.of("wiki")).missing()).isEmpty();
		assertThatThrownBy(() -> plan(List.of("wikki"))).hasMessageContaining("matches no backup");
	}

	@ParameterizedTest
	@CsvSource({ "1, wiki", "60, wiki shop" })
	void withoutOutdatedLeavesProjectsToARepositoryWithMuchNewerBackups(int minutes, String left) {
		long time = NOON.plus(Duration.ofMinutes(minutes)).toEpochMilli();
		JsonNode other = JsonMapper.shared()
			.valueToTree(
					Map.of("dockerInstance", "c", "saved", Map.of("project//shop/", time, "project//wiki/", time)));
		HostRecoveryPlan plan = plan(List.of()).withoutOutdated(new HostRepositories(List.of(other)));
		assertThat(plan.elsewhere().keySet()).map(BackupSubject::name).containsExactly(left.split(" ", -1));
		assertThat(plan.missing()).isEmpty();
		assertThat(plan.backups()).hasSize(left.contains("shop") ? 0 : 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "[]", "[{\"project\": \"shop\", \"state\": \"returning\"}]" })
	void plannedRestoreIsRefusedOnceItsHostHasReturned(String parts) {
		HostLoss.Part planned = this.loss.parts().getFirst();
		assertThat(this.loss.refresh(planned)).isEqualTo(planned);
		HostLoss later = new HostLoss("b", CliJson.read("{\"parts\": " + parts + "}"));
		assertThatThrownBy(() -> later.refresh(planned)).hasMessageContaining("b has returned");
	}

	@ParameterizedTest
	@CsvSource({ "PLANNED, 1", "RESTORED, 1", "WOULD_FAIL, 0", "FAILED, 0" })
	void describeNamesLostWritesOnlyForABackupThatComesBack(Result result, int lines) {
		RecoveryTable table = new RecoveryTable();
		table.put(this.backups.getFirst().subject(), new Row("", "", result, ""));
		assertThat(plan(List.of()).describe(table, NOON.plusSeconds(3600))).hasSize(lines)
			.allMatch((line) -> line.contains("lacks what was written since"));
	}

	@Test
	void projectWhoseStartHasFailedIsPlannedAgainAtItsHome() {
		HostLoss later = new HostLoss("b", CliJson
			.read("""
					{"parts": [{"project": "wiki", "state": "replaced", "active": true, "hasReplicas": true},
					{"project": "shop", "state": "replaced", "hasReplicas": true, "hasHome": true, "unstarted": ["db"]}]}"""));
		HostRecoveryPlan plan = HostRecoveryPlan.of(later, this.backups, "latest", List.of(),
				Clock.fixed(NOON, ZoneOffset.UTC));
		assertThat(plan.backups()).singleElement().matches((one) -> new BackupContents(one).isToStart(), "starts");
		assertThat(plan.starts()).isEmpty();
		assertThat(plan.homeless()).isEmpty();
		assertThat(List.of(this.loss, later)).map(HostLoss::isPartlyBack).containsExactly(false, true);
	}

	@Test
	void explainMissingOffersToGiveDataUpOnlyWithoutAnyCompleteBackup() {
		HostRecoveryPlan plan = HostRecoveryPlan.of(this.loss, this.backups, "2h", List.of(),
				Clock.fixed(NOON, ZoneOffset.UTC));
		assertThat(plan.missing()).map((one) -> HostRecoveryPlan.explainMissing(one, this.backups))
			.anySatisfy((text) -> assertThat(text).contains("name a later time").doesNotContain("--forget"))
			.anyMatch((text) -> text.contains("--forget wiki"))
			.noneMatch((text) -> text.contains("--forget shop"));
	}

	@Test
	void hourWithoutItsNightGivesWayToARepositoryThatHasBoth() {
		StoredBackup hour = new StoredBackup("0123456789", NOON, "shop.tar",
				List.of("kind=project", "name=shop", StoredBackup.INCOMPLETE, StoredBackup.PARTIAL, "deferred=files"));
		long earlier = NOON.minusSeconds(60).toEpochMilli();
		HostRepositories hosts = new HostRepositories(Stream
			.of(Map.of("dockerInstance", "new", "storage", "new", "saved",
					Map.of("partial/project//shop/", NOON.toEpochMilli())),
					Map.of("dockerInstance", "old", "storage", "old", "saved",
							Map.of("partial/project//shop/", earlier, "project//shop/", earlier)))
			.<JsonNode>map(JsonMapper.shared()::valueToTree)
			.toList());
		HostRecoveryPlan plan = HostRecoveryPlan.of(this.loss, List.of(hour), "latest", List.of(),
				Clock.fixed(NOON, ZoneOffset.UTC));
		assertThat(plan.backups()).hasSize(1);
		assertThat(plan.withoutOutdated(hosts).elsewhere().get(hour.subject())).contains("The repository of old");
		assertThat(hosts.bestFirst()).containsExactly("old", "new");
	}

	private HostRecoveryPlan plan(List<String> skipped) {
		return HostRecoveryPlan.of(this.loss, this.backups, "latest", skipped, Clock.fixed(NOON, ZoneOffset.UTC));
	}

}
