package com.deblox.dockermod.features.deploys;

import java.nio.charset.StandardCharsets;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class DeployDispatchTests {

	@Test
	void sendWhenTheRunnerWouldIgnoreTheFailoverLabelNamesIt() {
		Cluster cluster = mock();
		given(cluster.node("c")).willReturn(NodeFixtures.lacking("c", Capability.FAILOVER_LABEL));
		ProjectPlaces places = mock();
		given(places.runnerOf(any(), any())).willReturn(new NodeName("c"));
		ProjectId project = new ProjectId("shop", "", "c");
		DeployDispatch dispatch = new DeployDispatch(cluster, mock(), places, mock());
		byte[] draft = "labels: {dockermod.failover: on-node-failure}".getBytes(StandardCharsets.UTF_8);
		assertThatThrownBy(() -> dispatch.send(project, ComposeVerb.DEPLOY,
				new DeployDispatch.Options(null, null, null, null), draft, Requests.ORIGIN))
			.hasMessageContainingAll("dockermod.failover", "upgrade c first");
	}

}
