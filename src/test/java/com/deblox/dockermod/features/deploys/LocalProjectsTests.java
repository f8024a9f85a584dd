package com.deblox.dockermod.features.deploys;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.projects.TaskNeeds;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

class LocalProjectsTests {

	private static final ProjectId SHOP = new ProjectId("shop", "", "a");

	private final ProjectScene scene = new ProjectScene();

	private void deployJob(ProjectId project, String network) {
		this.scene.deployJob(project, false);
		this.scene.needs.add(new TaskNeeds(project, "report", Set.of(), Set.of(network), Set.of(), null));
	}

	@Slow
	@Test
	void removeHidesFromComposeOnlyTheNetworksThatAnotherProjectsJobNeeds() {
		deployJob(SHOP, "shop_own");
		deployJob(new ProjectId("reports", "", "b"), "shop_default");
		deployJob(new ProjectId("greedy", "bob", "b"), "shop_back");
		FakeEngine daemon = new FakeEngine("a");
		daemon.answers(200, """
				[{"Name": "shop_default"}, {"Name": "shop_own"}, {"Name": "shop_back"}]""");
		List<String> seen = new ArrayList<>();
		ComposeCalls compose = mock((call) -> {
			Engine engine = call.<UnaryOperator<Engine>>getArgument(2).apply(daemon);
			seen.addAll(EngineClient.ofNode(engine, Duration.ofMinutes(1))
				.get(DockerPath.of("networks"))
				.findValuesAsString("Name"));
			return null;
		});
		RunOutput progress = mock();
		new LocalProjects(mock(), mock(), compose, mock(), mock(),
				new ProjectPlaces(mock(), this.scene.directory, mock()), mock(), mock(), mock(), mock(), mock())
			.remove(SHOP, List.of(), RequestContext.ofNode(), progress);
		assertThat(seen).containsExactly("shop_own", "shop_back");
		then(progress).should()
			.print("The network shop_default stays, because the service report of the project reports needs it for its next run.");
	}

}
