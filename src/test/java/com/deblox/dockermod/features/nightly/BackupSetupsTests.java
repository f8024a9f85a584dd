package com.deblox.dockermod.features.nightly;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

class BackupSetupsTests {

	private final MemoryMap<BackupRecord> memory = new MemoryMap<>();

	private final BackupRecords records = spy(new BackupRecords(this.memory.map, mock(), Released.CLOCK));

	private final Nodes nodes = mock();

	private final Node first = mock();

	private final Node second = mock();

	BackupSetupsTests() {
		given(this.first.name()).willReturn(new NodeName("a"));
		given(this.second.name()).willReturn(new NodeName("b"));
		given(this.nodes.all()).willReturn(List.of(this.first, this.second));
		given(this.nodes.find(new NodeName("a"))).willReturn(FakeCluster.node("a", NodeState.UP));
		install("b", "engine-b");
		willReturn(List.of(new BackupSubject("project", "shop", "", ""))).given(this.records)
			.withDataOn(new NodeName("a"));
		new NightlyBackups(this.records, this.nodes, Released.CLOCK).expect(true);
	}

	@Test
	void threeHoursWithoutACompleteRunAreAProblem() {
		report(0, "a", "hourly", true);
		report(1, "a", "hourError", "");
		report(2, "a", "hourError", "no storage");
		report(3, "a", "hourly", true);
		assertThat(at(3).problems()).isEmpty();
		assertThat(at(4).problems()).extracting(Problem::output).containsExactly("no storage");
		report(4, "a", "hourError", "");
		assertThat(at(6).problems()).isEmpty();
		report(6, "a", "hourly", false);
		report(7, "a", "hourError", "");
		assertThat(at(20).problems()).isEmpty();
	}

	@Test
	void nightsStopContainersUnlessEachHostSaysOtherwise() {
		assertThat(this.records.stopsAtNight()).isTrue();
		report(0, "a", "live", true);
		report(1, "a", "hourly", true);
		assertThat(this.records.stopsAtNight()).isFalse();
		report(1, "b", "storage", "b");
		assertThat(this.records.stopsAtNight()).isTrue();
		new NightlyBackups(this.records, this.nodes, Released.CLOCK).expect(false);
		assertThat(this.records.stopsAtNight()).isFalse();
	}

	@Test
	void lostHostIsOverdueUnlessAnotherGoesOn() {
		report(0, "a", "hourly", true);
		given(this.first.isLost()).willReturn(true);
		assertThat(at(3).problems()).extracting(Problem::kind).containsExactly(Problem.Kind.BACKUP_OVERDUE);
		report(3, "b", "hourly", true);
		assertThat(at(4).problems()).isEmpty();
	}

	@Test
	void projectIsAtRiskWhileItsHostHasTheOnlyRepository() {
		report(0, "a", "storage", "a");
		report(0, "b", "storage", "a");
		assertThat(at(0).problems()).extracting(Problem::name).containsExactly("shop");
		report(1, "b", "storage", "b");
		assertThat(at(1).problems()).isEmpty();
		given(this.second.isLost()).willReturn(true);
		assertThat(at(1).problems()).extracting(Problem::kind).containsExactly(Problem.Kind.BACKUP_AT_RISK);
		report(2, "a", "storage", "");
		assertThat(at(2).problems()).isEmpty();
	}

	@Test
	void secondFolderProtectsAProjectOnlyOnceItHasItsBackup() {
		List.of("a", "b").forEach((host) -> report(0, host, "storage", host));
		report(0, "a", "saved", Map.of("project//shop/", 1));
		assertThat(at(0).problems()).singleElement()
			.extracting(Problem::reason)
			.asString()
			.contains("dockermod backups run");
		report(0, "b", "saved", Map.of("project//shop/", 2));
		assertThat(at(0).problems()).isEmpty();
	}

	@Test
	void repositoryThatNobodyFillsProtectsNothing() {
		report(0, "b", "storage", "");
		report(48, "a", "storage", "a");
		assertThat(at(48).problems()).hasSize(1);
		report(48, "b", "storage", "");
		assertThat(at(48).problems()).isEmpty();
		report(48, "b", "disabled", true);
		assertThat(at(48).problems()).hasSize(1);
	}

	@Test
	void newInstallationInheritsNoSetup() {
		List.of("a", "b").forEach((host) -> report(0, host, "storage", host));
		report(0, "b", "saved", Map.of("project//shop/", 2));
		assertThat(at(0).problems()).isEmpty();
		install("b", "another");
		assertThat(at(1).problems()).extracting(Problem::kind)
			.containsExactlyInAnyOrder(Problem.Kind.BACKUP_AT_RISK, Problem.Kind.BACKUP_HOST_LOST);
		given(this.nodes.member(any())).will(RETURNS_MOCKS);
		assertThat(at(1).describe()).extracting("dockerInstance").containsExactly("a");
		report(1, "b", "storage", "b");
		assertThat(at(1).describe()).extracting("saved").containsExactly(Map.of(), Map.of());
		assertThat(at(1).problems()).isEmpty();
	}

	@Test
	void lastOfTwoHostsIsAProblemWhileAnotherCouldMakeBackups() {
		install("c", "engine-c");
		List.of("a", "c").forEach((host) -> report(0, host, "storage", ""));
		assertThat(at(0).problems()).isEmpty();
		given(this.nodes.find(new NodeName("c"))).willReturn(null);
		assertThat(at(0).problems()).singleElement()
			.extracting(Problem::reason)
			.asString()
			.contains("the former c", "'dockermod backups setup'");
		given(this.second.isLost()).willReturn(true);
		assertThat(at(0).problems()).isEmpty();
		given(this.second.isLost()).willReturn(false);
		report(1, "a", "disabled", true);
		report(1, "a", "storage", "");
		assertThat(at(1).problems()).isEmpty();
	}

	private void install(String host, String daemon) {
		given(this.nodes.find(new NodeName(host)))
			.willReturn(NodeFixtures.node(new NodeName(host), NodeState.UP, Instant.EPOCH, true, false, "", Map.of(),
					new DaemonInfo(daemon, "28", "1.41", "1.12", "", 1, 1, "", "", "", "", "", Map.of())));
	}

	private void report(int hour, String host, String field, Object value) {
		given(this.nodes.self()).willReturn(new NodeName(host));
		at(hour).report(JsonMapper.shared().valueToTree(Map.of(field, value)));
	}

	private BackupSetups at(int hour) {
		this.memory.clock = Clock.offset(Released.CLOCK, Duration.ofHours(hour));
		return new BackupSetups(this.records, this.nodes, this.memory.clock);
	}

}
