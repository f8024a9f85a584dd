package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.routing.FakeCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class UpdateTargetsTests {

	@Test
	void findProjectAfterItsHomeWasGivenUpHasTheContainersWithEitherLabel() {
		ProjectScene scene = new ProjectScene();
		scene.giveUp("c");
		FakeCluster cluster = new FakeCluster("a", "b");
		// the index has the heir for both, and only the updated container has it as its
		// label
		Map.of("a", "a", "b", "c").forEach((host, label) -> {
			scene.container("on-" + host, new ProjectId("shop", "", "a"), host);
			Map<String, String> labels = Map.of(Labels.PROJECT, "shop", Labels.HOME, label);
			cluster.engine(host)
				.answers((request) -> EngineResponse.json(new NodeName(host),
						(request.path().segments().size() == 2) ? List.of(Map.of("Id", "on-" + host, "Labels", labels))
								: Map.of("Id", "on-" + host, "Name", "/on-" + host, "Config",
										Map.of("Image", "alpine", "Labels", labels))));
		});
		ContainerDetails updated = new EngineClient(cluster.engine("a"), Requests.ORIGIN).inspect("on-a");
		assertThat(new UpdateTargets(cluster, scene.directory)
			.findProject(UpdateTarget.of(new NodeName("a"), updated), Requests.ORIGIN)
			.keySet()).map(UpdateTarget::name).containsExactly("on-a", "on-b");
	}

}
