package com.deblox.dockermod.core.projects;

import java.time.Clock;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.holds.TestHolds;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class ContainerPruneFilterTests {

	private static final NodeName SELF = new NodeName("a");

	private final FakeEngine daemon = new FakeEngine("a");

	private final TestHolds holds = new TestHolds("a");

	private final ProjectScene scene = new ProjectScene();

	@BeforeEach
	void containers() {
		String all = """
				[{"Id":"db","Names":["/shop-db-1"],"State":"exited","Created":100,"Labels":{"%s":"shop"}},
				{"Id":"loose","Names":["/loose"],"State":"created","Created":100,"Labels":{"keep":""}},
				{"Id":"late","Names":["/late"],"State":"exited","Created":300},
				{"Id":"web","Names":["/web"],"State":"running","Created":100}]""".formatted(Labels.PROJECT);
		this.daemon.answers(
				(request) -> this.daemon.answer(200, (request.path().segments().size() == 3) ? "{\"SizeRw\":7}" : all));
	}

	@ParameterizedTest
	@EnumSource
	void pruneWhileAnotherNodeChangesAProjectRemovesOnlyTheOtherStoppedContainers(ProjectChange.Kind kind) {
		hold(kind, HoldScope.project("ann", "shop", "b"));
		JsonNode report = prune("{}");
		assertThat(changes()).containsExactly("DELETE containers/loose", "DELETE containers/late");
		assertThat(report.path("ContainersDeleted")).hasToString("[\"loose\",\"late\"]");
		assertThat(report.path("SpaceReclaimed").asInt()).isEqualTo(14);
	}

	@Test
	void pruneWhileARunningContainerIsHeldKeepsToItsFilters() {
		hold(ProjectChange.Kind.UPDATE, HoldScope.container("", "web", SELF));
		prune("{\"until\":[\"200\"],\"label!\":[\"keep\"]}");
		assertThat(changes()).containsExactly("DELETE containers/db");
	}

	@Test
	void pruneWhenNothingOfThisHostIsHeldLeavesItToTheDaemon() {
		hold(ProjectChange.Kind.DEPLOY, HoldScope.project("", "shop", "b")).close();
		prune("{}");
		hold(ProjectChange.Kind.UPDATE, HoldScope.container("", "loose", new NodeName("b")));
		prune("{}");
		assertThat(changes()).containsExactly("POST containers/prune", "POST containers/prune");
	}

	@Test
	void pruneSparesOnlyTheReplicasOfDeployedProjects() {
		String row = """
				{"Id":"%s","State":"exited","Labels":{"com.docker.compose.project":"%s","com.docker.compose.oneoff":"%s",
				"com.docker.compose.container-number":"1"%s}}""";
		String all = List
			.of(row.formatted("db", "shop", "False", ""), row.formatted("run", "shop", "True", ""),
					row.formatted("ann", "shop", "False", ",\"dockermod.owner\":\"ann\""),
					row.formatted("failed", "blog", "False", ""))
			.toString();
		this.daemon.answers((request) -> this.daemon.answer(200, all));
		this.scene.deployTask(new ProjectId("shop", "", "b"));
		this.scene.failAtFirst(new ProjectId("blog", "", "b"));
		prune("{}");
		assertThat(changes()).containsExactly("DELETE containers/run", "DELETE containers/ann",
				"DELETE containers/failed");
	}

	private Hold hold(ProjectChange.Kind kind, HoldScope scope) {
		return this.holds.start("b").holds.take(ProjectChange.of(kind, "1", "ann", List.of(scope)));
	}

	private JsonNode prune(String filters) {
		EngineRequest request = EngineRequest.of("POST", DockerPath.of("containers", "prune").with("filters", filters),
				RequestContext.ofNode(), Deadline.in(Duration.ofSeconds(30)));
		return JsonMapper.shared()
			.readTree(new ContainerPruneFilter(SELF, this.scene.directory, this.holds.holds, Clock.systemUTC())
				.execute(request, this.daemon)
				.readBody());
	}

	private List<String> changes() {
		return this.daemon.asked.stream()
			.filter((request) -> !request.isRead())
			.map((request) -> request.method() + " " + String.join("/", request.path().segments()))
			.toList();
	}

}
