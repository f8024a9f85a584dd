package com.deblox.dockermod.features.backups.records;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.backups.settings.BackupProperties;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.problems.Problem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link OverdueBackups}, and for {@link HeldData}, on whose records it relies.
 */
class OverdueBackupsTests {

	private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

	private static final NodeName HOST = new NodeName("a");

	private static final String VOLUME = "{'Type': 'volume', 'Name': 'data', 'Destination': '/data', 'RW': true}";

	private final List<ContainerEntry> containers = new ArrayList<>();

	private final ProjectScene scene = new ProjectScene();

	private final MemoryMap<BackupRecord> memory = new MemoryMap<>();

	private final EngineClient daemon = mock();

	private final DataHosts hosts = mock();

	private final ProjectDirectory directory;

	private final BackupSubjects subjects;

	private @Nullable Duration maxAge;

	OverdueBackupsTests() {
		Node node = mock();
		given(node.name()).willReturn(HOST);
		given(node.registered()).willReturn(true);
		given(node.isTracked()).willReturn(true);
		Cluster cluster = mock();
		given(cluster.self()).willReturn(HOST);
		given(cluster.node("a")).willReturn(node);
		given(cluster.nodes()).willReturn(List.of(node));
		ContainerIndex index = mock();
		given(index.all()).willReturn(this.containers);
		given(index.byProject(any())).willAnswer(
				(call) -> this.containers.stream().filter((one) -> one.project().equals(call.getArgument(0))).toList());
		given(this.hosts.self(any())).willReturn(new DataHost(HOST, this.daemon, () -> {
		}));
		given(this.daemon.findVolume(any())).willAnswer((call) -> new VolumeDetails(
				json(call.getArgument(0).equals("memory") ? "{'Options': {'type': 'tmpfs'}}" : "{}")));
		given(this.daemon.findImageOf(any())).willReturn(new ImageDetails(json("{'Id': 'image', 'Config': {}}")));
		this.directory = new ProjectDirectory(new ProjectHomes(this.scene.nodes, index, this.scene.resourceIndex),
				this.scene);
		this.subjects = new BackupSubjects(cluster, index, this.scene.resourceIndex, this.directory, this.hosts);
	}

	@Test
	void clusterWithoutASetupHasOneProblemAfterADayAlthoughEachDeployReplacesTheContainers() {
		deploy(0, "shop", VOLUME, "");
		deploy(0, "wiki", VOLUME, "");
		deploy(20, "shop", VOLUME, "");
		assertThat(problemsAt(25)).isEmpty();
		assertThat(problemsAt(26)).singleElement().satisfies((problem) -> {
			assertThat(problem.kind()).isEqualTo(Problem.Kind.BACKUP_OVERDUE);
			assertThat(problem.reason()).contains("data of shop, wiki has", "backups setup", "backups disable",
					Labels.BACKUP_LEAVE);
		});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			volume | data                 | true  |       | true
			bind   | /srv/uploads         | true  |       | true
			volume | data                 | true  | /data | false
			volume | memory               | true  |       | false
			volume | shop_dockermod-files | true  |       | false
			bind   | /srv/nginx.conf      | false |       | false
			bind   | /etc/localtime       | true  |       | false
			bind   | /var/run/docker.sock | true  |       | false
			""")
	void onlyDataThatNoLabelLeavesOutNeedsABackup(String type, String source, boolean isWritable, @Nullable String left,
			boolean isMissed) {
		deploy(0, "shop", "{'Type': '%s', '%s': '%s', 'Destination': '/data', 'RW': %s}".formatted(type,
				type.equals("bind") ? "Source" : "Name", source, isWritable), Objects.toString(left, ""));
		assertThat(problemsAt(27)).hasSize(isMissed ? 1 : 0);
	}

	@Test
	void volumeOfAJobNeedsABackup() {
		ProjectId shop = new ProjectId("shop", "", "a");
		this.scene.deployJob(shop, false);
		this.scene.volume("shop_dockermod-files", shop);
		assertThat(problemsAt(27)).isEmpty();
		this.scene.volume("shop_reports", shop);
		assertThat(problemsAt(27)).hasSize(1);
	}

	@Test
	void problemEndsWithABackupWithALabelAndWithTheClustersRefusal() {
		deploy(0, "shop", VOLUME, "");
		backUp(27, "");
		assertThat(problemsAt(52)).isEmpty();
		assertThat(problemsAt(53)).hasSize(1);
		recordsAt(53).setDeclined(true);
		assertThat(problemsAt(53)).isEmpty();
		recordsAt(54).setDeclined(false);
		assertThat(problemsAt(54)).hasSize(1);
		deploy(54, "shop", VOLUME, "/data");
		assertThat(problemsAt(54)).isEmpty();
	}

	@Test
	void purgeStartsTheTimeAnewButARemovalDoesNot() {
		deploy(0, "shop", VOLUME, "");
		this.containers.clear();
		assertThat(problemsAt(30)).isEmpty();
		deploy(30, "shop", VOLUME, "");
		assertThat(problemsAt(30)).hasSize(1);
		this.containers.clear();
		recordsAt(31).forget(new ProjectName("", "shop"));
		deploy(31, "shop", VOLUME, "");
		assertThat(problemsAt(56)).isEmpty();
	}

	@Test
	void setupLeavesTheProblemUntilARunAndAMissedOrFailedNightAddsNone() {
		deploy(0, "shop", VOLUME, "");
		recordsAt(30).write(BackupSubject.CLUSTER,
				(last) -> last.with(BackupRecord.Nightly.blank("id").expecting(true)));
		assertThat(problemsAt(30)).singleElement()
			.extracting(Problem::reason)
			.asString()
			.endsWith(": run 'dockermod backups run'");
		assertThat(problemsAt(56)).as("without a night").isEmpty();
		recordsAt(57).write(BackupSubject.CLUSTER, (last) -> last.ended(0, "no storage", null));
		assertThat(problemsAt(57)).isEmpty();
	}

	@Test
	void maxAgeNamesEachProjectAlsoAfterARefusalUnlessItsBackupHasFailed() {
		this.maxAge = Duration.ofHours(50);
		recordsAt(0).setDeclined(true);
		deploy(0, "shop", VOLUME, "");
		backUp(1, "");
		assertThat(problemsAt(50)).isEmpty();
		assertThat(problemsAt(51)).extracting(Problem::reason)
			.containsExactly(
					"the last complete backup of shop is from 2030-01-01T01:00:00Z: check what runs 'dockermod backups create'");
		backUp(52, "the disk is full");
		assertThat(problemsAt(52)).isEmpty();
	}

	private void deploy(int hour, String project, String mount, String left) {
		JsonNode parsed = json(mount);
		String id = project + hour;
		this.containers.removeIf((one) -> one.project().equals(project));
		this.containers.add(new ContainerEntry(id, HOST, List.of(), "image", "running", null, null, 0,
				Map.of(Labels.PROJECT, project), clockAt(hour).instant().getEpochSecond(), List.of(),
				List.of(new MountPoint(parsed).sourceInSpec())));
		given(this.daemon.find(id)).willReturn(
				new ContainerDetails(json("{'Image': 'image', 'Mounts': [%s], 'Config': {'Labels': {'%s': '%s'}}}"
					.formatted(mount, Labels.BACKUP_LEAVE, left))));
		problemsAt(hour);
	}

	private void backUp(int hour, String error) {
		recordsAt(hour).note(new MoveOrder("name", "shop", null, null, null, List.of(), false), error);
	}

	/** Each call has new objects, as after a restart of the node. */
	private List<Problem> problemsAt(int hour) {
		BackupRecords records = recordsAt(hour);
		new HeldData(records, this.subjects, this.directory, this.hosts).follow();
		return new OverdueBackups(records, this.subjects,
				new BackupProperties(this.maxAge, Duration.ofHours(1), Duration.ofHours(1)), clockAt(hour))
			.problems();
	}

	private BackupRecords recordsAt(int hour) {
		this.memory.clock = clockAt(hour);
		return new BackupRecords(this.memory.map, this.subjects, this.memory.clock);
	}

	private static Clock clockAt(int hour) {
		return Clock.fixed(START.plus(Duration.ofHours(hour)), ZoneOffset.UTC);
	}

	private static JsonNode json(String text) {
		return JsonMapper.shared().readTree(text.replace('\'', '"'));
	}

}
