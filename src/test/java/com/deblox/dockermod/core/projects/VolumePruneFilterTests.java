package com.deblox.dockermod.core.projects;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.holds.TestHolds;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class VolumePruneFilterTests {

	private static final String ALL = "{\"all\":[\"true\"]}";

	private static final Instant MOVE = Instant.parse("2026-03-01T10:00:00Z");

	private final FakeEngine daemon = new FakeEngine("a");

	private final ProjectScene scene = new ProjectScene();

	private final Holds holds = new TestHolds("a").holds;

	@BeforeEach
	void volumes() {
		String kept = "{\"Name\":\"kept\",\"Driver\":\"local\",\"Labels\":{\"" + Labels.PROJECT + "\":\"shop\"}}";
		String all = """
				{"Volumes":[%s, {"Name":"free","Driver":"local","UsageData":{"Size":7}},
				{"Name":"nfs","Driver":"local","Options":{"type":"nfs"}}, {"Name":"plugin","Driver":"other"},
				{"Name":"old","Driver":"local","Labels":{"%s":"shop"},"CreatedAt":"2026-03-01T11:00:00+01:00"}]}"""
			.formatted(kept, Labels.MOVED);
		this.daemon.answers((request) -> this.daemon.answer(200,
				request.path().toString().contains("keep") ? "{\"Volumes\":[" + kept + "]}" : all));
	}

	@Test
	void pruneWhenMoveIsRecentRemovesOnlyWhatElseADaemonWould() {
		JsonNode report = JsonMapper.shared()
			.readTree(prune("", "{\"all\":[\"true\"],\"label!\":[\"keep\"]}", 23).readBody());
		assertThat(changes()).containsExactly("DELETE volumes/free");
		assertThat(report.path("SpaceReclaimed").asInt()).isEqualTo(7);
	}

	@Test
	void pruneWhenClientIsOldSparesTheVolumeWithoutTheFilterAll() {
		prune("/v1.41", "{}", 1);
		assertThat(changes()).containsExactlyInAnyOrder("DELETE volumes/free", "DELETE volumes/kept");
	}

	@Test
	void pruneWhenNothingIsToSpareLeavesItToTheDaemon() {
		prune("", ALL, 25);
		prune("", "{}", 1);
		prune("", "{\"all\":[\"true\"],\"label\":[\"" + Labels.MOVED + "\"]}", 1);
		assertThat(changes()).hasSize(3).containsOnly("POST volumes/prune");
	}

	@Test
	void pruneWhenFilterIsUnknownRemovesNothing() {
		assertThat(prune("", "{\"all\":[\"true\"],\"until\":[\"1h\"]}", 1).status()).isEqualTo(400);
		assertThat(changes()).isEmpty();
	}

	@Test
	void pruneSparesTheVolumesThatAChangeHolds() {
		this.holds.take(ProjectChange.of(ProjectChange.Kind.RESTORE, "1", "ann",
				List.of(HoldScope.project("", "shop", "b"), HoldScope.volume("", "old", new NodeName("a")))));
		prune("", ALL, 25);
		assertThat(changes()).containsExactly("DELETE volumes/free");
	}

	@Test
	void pruneSparesWhatAJobNeeds() {
		ProjectId shop = new ProjectId("shop", "", "b");
		this.scene.deployJob(shop, false);
		this.scene.needs.add(new TaskNeeds(shop, "report", Set.of("kept"), Set.of(), Set.of(), null));
		prune("", ALL, 25);
		assertThat(changes()).containsExactlyInAnyOrder("DELETE volumes/free", "DELETE volumes/old");
	}

	@Test
	void pruneWhenTheNeedsOfAJobAreUnknownRemovesNothing() {
		ProjectId shop = new ProjectId("shop", "", "b");
		this.scene.deployJob(shop, false);
		this.scene.needs.add(TaskNeeds.unknown(shop, "report", "compose is missing"));
		prune("", ALL, 25);
		assertThat(changes()).isEmpty();
	}

	@Test
	void pruneOfAnonymousVolumesSparesThoseOfADeployAndTakesNoNamedOne() {
		this.daemon.answers((request) -> this.daemon.answer(200, """
				{"Volumes":[{"Name":"rows","Driver":"local","Labels":{"com.docker.volume.anonymous":""}},
				{"Name":"free","Driver":"local","Labels":{"com.docker.volume.anonymous":""}},
				{"Name":"named","Driver":"local"}]}"""));
		this.scene.deployTask(new ProjectId("shop", "", "b"));
		this.scene.mounted.add("rows");
		prune("", "{}", 25);
		assertThat(changes()).containsExactly("DELETE volumes/free");
	}

	private EngineResponse prune(String version, String filters, int hoursAfterMove) {
		EngineRequest request = EngineRequest.of("POST",
				DockerPath.parse(version + "/volumes/prune").with("filters", filters), RequestContext.ofNode(),
				Deadline.in(Duration.ofSeconds(30)));
		return new VolumePruneFilter(new NodeName("a"), this.scene.directory, this.holds,
				Clock.fixed(MOVE.plus(Duration.ofHours(hoursAfterMove)), ZoneOffset.UTC))
			.execute(request, this.daemon);
	}

	private List<String> changes() {
		return this.daemon.asked.stream()
			.filter((request) -> !request.isRead())
			.map((request) -> request.method() + " " + String.join("/", request.path().segments()))
			.toList();
	}

}
