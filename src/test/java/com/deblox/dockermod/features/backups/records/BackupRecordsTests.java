package com.deblox.dockermod.features.backups.records;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.extensions.LastBackups;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.problems.Problem;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link BackupRecords}.
 */
class BackupRecordsTests {

	private static final NodeName GONE = new NodeName("gone");

	private static final MoveOrder SHOP = new MoveOrder("name", "shop", null, null, null, List.of(), false);

	private final List<ContainerEntry> containers = new ArrayList<>();

	private final Cluster cluster = mock();

	private final ResourceIndex resources = mock();

	private final ProjectScene records = new ProjectScene();

	private final MemoryMap<BackupRecord> memory = new MemoryMap<>();

	@Test
	void projectHasDataOnlyWhereAContainerMountsSome() {
		add("shop", "a", "a");
		add("shop", "b", "a", "shop_data");
		assertThat(recordsAt(0).withDataOn(new NodeName("a"))).isEmpty();
		assertThat(recordsAt(0).withDataOn(new NodeName("b"))).extracting(BackupSubject::name).containsExactly("shop");
	}

	@Test
	void failureIsMissingUntilTheNextCompleteBackupAndKeepsTheLastOne() {
		add("shop", "a", "a", "shop_data");
		recordsAt(0).note(SHOP, "");
		recordsAt(1).note(SHOP, "the disk is full");
		assertThat(recordsAt(2).of(new ProjectId("shop", "", "b")))
			.isEqualTo(new LastBackups.Last("2030-01-01T00:00:00Z", "2030-01-01T01:00:00Z", "the disk is full", null,
					null, "2030-01-01T00:00:00Z"));
		assertThat(recordsAt(2).of(new ProjectId("shop", "ann", "a"))).isNull();
		assertThat(recordsAt(2).problems()).extracting(Problem::output).containsExactly("the disk is full");
		recordsAt(2).note(SHOP, "");
		assertThat(recordsAt(3).problems()).isEmpty();
	}

	@Test
	void partialBackupIsNoCompleteOneAndTakesBackOnlyItsOwnFailure() {
		add("shop", "a", "a", "shop_data");
		recordsAt(0).note(SHOP, "");
		recordsAt(1).notePartial(SHOP, "the dump has failed");
		assertThat(recordsAt(1).problems()).extracting(Problem::output)
			.containsExactly("In the hourly backup: the dump has failed");
		recordsAt(2).notePartial(SHOP, "");
		assertThat(recordsAt(2).of(new ProjectId("shop", "", "a")))
			.isEqualTo(new LastBackups.Last("2030-01-01T00:00:00Z", null, null, null, null, "2030-01-01T00:00:00Z"));
		recordsAt(3).note(SHOP, "the night has failed");
		recordsAt(4).notePartial(SHOP, "the dump has failed");
		recordsAt(5).notePartial(SHOP, "");
		assertThat(recordsAt(5).problems()).extracting(Problem::output).containsExactly("the night has failed");
	}

	@Test
	void backupOnTheHostOfTheDataDoesNotSurviveItAndItsRepositoryIsKnown() {
		add("shop", "a", "a", "shop_data");
		recordsAt(5).note(SHOP, "");
		Map.of("a", "2030-01-01T05:00:00Z", "b", "2030-01-01T01:00:00Z")
			.forEach((host, time) -> recordsAt(5).write(new BackupSubject("host", host, "", ""),
					(last) -> BackupRecord.ofSetup(last.subject(), 0, new BackupRecord.Setup(host, 0, 0, "",
							Map.of("project//shop/", Instant.parse(time).toEpochMilli()), null, null, "/of-" + host))));
		assertThat(recordsAt(5).of(new ProjectId("shop", "", "a"))).extracting(LastBackups.Last::survives)
			.isEqualTo("2030-01-01T01:00:00Z");
		assertThat(recordsAt(5).repositoryOn(new NodeName("b"))).contains("/of-b/data")
			.allMatch((path) -> path.startsWith("/of-b/"));
	}

	@Test
	void partialBackupThatAHostReportsShowsUntilTheNextCompleteOne() {
		add("shop", "a", "a", "shop_data");
		ProjectId shop = new ProjectId("shop", "", "a");
		recordsAt(0).notePartial(SHOP, "");
		BackupRecord.Setup setup = new BackupRecord.Setup("", 0, 0, "",
				Map.of("partial/project//shop/", Instant.parse("2030-01-01T01:00:00Z").toEpochMilli()), null, null,
				null);
		recordsAt(1).write(new BackupSubject("host", "a", "", ""),
				(last) -> BackupRecord.ofSetup(last.subject(), 0, setup));
		assertThat(recordsAt(1).of(shop))
			.isEqualTo(new LastBackups.Last(null, null, null, null, "2030-01-01T01:00:00Z", null));
		recordsAt(2).note(SHOP, "");
		assertThat(recordsAt(2).of(shop))
			.isEqualTo(new LastBackups.Last("2030-01-01T02:00:00Z", null, null, null, null, null));
	}

	@Test
	void failureOfAProjectWithOnlyJobsIsMissingToo() {
		this.records.deployJob(new ProjectId("shop", "ann", "b"), false);
		recordsAt(0).note(SHOP, "the disk is full");
		assertThat(recordsAt(1).problems()).extracting(Problem::output).containsExactly("the disk is full");
	}

	@Test
	void backupOfOneHostCountsOnlyIfThatHasTheWholeProject() {
		MoveOrder part = new MoveOrder("project", "shop", null, null, "a", List.of(), false);
		add("shop", "a", "a", "shop_data");
		add("shop", "b", "a", "shop_more");
		recordsAt(0).note(part, "");
		assertThat(this.memory.map.copy().all()).isEmpty();
		this.containers.removeLast();
		add("shop", "b", "b", "shop_data");
		recordsAt(0).note(part, "");
		assertThat(this.memory.map.copy().all().values()).map((last) -> last.subject().title())
			.containsExactly("shop on a");
	}

	@Test
	void projectStaysOneWhileItsHostsLearnOfTheNewHome() {
		add("shop", "a", GONE.value(), "shop_data");
		add("shop", "b", "a", "shop_more");
		assertThat(recordsAt(0).withDataOn(new NodeName("b"))).map(BackupSubject::title).containsExactly("shop");
	}

	@Test
	void projectIsLostWithItsDaemonUnlessItWasRemovedBefore() {
		hostHas("first");
		add("shop", "a", "a", "shop_data");
		recordsAt(0).note(SHOP, "");
		this.containers.clear();
		hostHas("second");
		assertThat(recordsAt(1).findLost()).singleElement().asString().contains("shop was lost", "--forget shop'");
		add("shop", "a", "a", "shop_data");
		hostHas("second");
		assertThat(recordsAt(1).findLost()).as("after its restore").isEmpty();
		this.containers.clear();
		hostHas("second");
		hostHas("third");
		assertThat(recordsAt(1).findLost()).as("after its removal").isEmpty();
	}

	@Test
	void backupOfAUsersProjectIsRecordedForItsOwner() {
		add("site", "a", "a");
		this.containers.add(new ContainerEntry("id", new NodeName("a"), List.of(), "image", "running",
				Map.of(Labels.PROJECT, "shop", Caller.OWNER, "ann"), 1, List.of()));
		recordsAt(0).note(SHOP, "");
		assertThat(recordsAt(0).of(new ProjectId("shop", "ann", "a")))
			.isEqualTo(new LastBackups.Last("2030-01-01T00:00:00Z", null, null, null, null, "2030-01-01T00:00:00Z"));
	}

	@Test
	void failedTryOfAVolumeIsAProblem() {
		given(this.resources.nodes(ResourceEntry.Kind.VOLUME, "files")).willReturn(Set.of(new NodeName("a")));
		recordsAt(0).noteRestore(new BackupSubject("volume", "files", "", "a"), false, "it is damaged", "");
		assertThat(recordsAt(0).problems()).extracting(Problem::output).containsExactly("it is damaged");
	}

	@Test
	void restoreKeepsTheTimeOfAFailedBackupOnly() {
		BackupSubject shop = new BackupSubject("project", "shop", "", "");
		add("shop", "a", "a", "shop_data");
		recordsAt(0).note(SHOP, "the disk is full");
		long failed = this.memory.time();
		recordsAt(1).noteRestore(shop, true, "", "");
		assertThat(this.memory.time()).isEqualTo(failed + 1);
		recordsAt(2).note(SHOP, "");
		recordsAt(3).noteRestore(shop, true, "", "");
		assertThat(this.memory.time()).isEqualTo(this.memory.clock.millis());
	}

	private void hostHas(String daemon) {
		Node node = mock(RETURNS_DEEP_STUBS);
		given(node.name()).willReturn(new NodeName("a"));
		given(node.registered()).willReturn(true);
		given(node.isTracked()).willReturn(true);
		given(Objects.requireNonNull(node.engine()).id()).willReturn(daemon);
		given(this.cluster.self()).willReturn(new NodeName("a"));
		given(this.cluster.node("a")).willReturn(node);
		given(this.cluster.nodes()).willReturn(List.of(node));
		recordsAt(0).followProjects();
	}

	private void add(String project, String node, String home, String... files) {
		this.containers.add(new ContainerEntry(project + node, new NodeName(node), List.of(), "image", "running", null,
				null, 0, Map.of(Labels.PROJECT, project, Labels.HOME, home), 1, List.of(), List.of(files)));
	}

	private BackupRecords recordsAt(int hour) {
		ContainerIndex index = mock();
		given(index.all()).willReturn(this.containers);
		given(index.byProject(any())).willAnswer(
				(call) -> this.containers.stream().filter((one) -> one.project().equals(call.getArgument(0))).toList());
		Nodes nodes = mock();
		Node known = mock();
		given(nodes.presentName(any(), anyLong())).will((call) -> call.getArgument(0));
		given(nodes.find(any())).will((call) -> GONE.equals(call.getArgument(0)) ? null : known);
		given(nodes.isGone(GONE)).willReturn(true);
		ProjectHomes homes = new ProjectHomes(nodes, index, this.resources);
		this.memory.clock = Clock.fixed(Instant.parse("2030-01-01T00:00:00Z").plus(Duration.ofHours(hour)),
				ZoneOffset.UTC);
		return new BackupRecords(this.memory.map, new BackupSubjects(this.cluster, index, this.resources,
				new ProjectDirectory(homes, this.records), mock()), this.memory.clock);
	}

}
