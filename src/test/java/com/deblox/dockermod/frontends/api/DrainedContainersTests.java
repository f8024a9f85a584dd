package com.deblox.dockermod.frontends.api;

import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.routing.RoutingFixtures;
import com.deblox.dockermod.core.traffic.NoTraffic;
import com.deblox.dockermod.frontends.api.DrainedContainers.Running;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DrainedContainersTests {

	private static final NodeName NODE = new NodeName("node1");

	@Test
	void stopWhenNodeMustNotServeReturnsError() {
		AtomicBoolean asked = new AtomicBoolean();
		DrainedContainers containers = new DrainedContainers((node, request) -> {
			asked.set(true);
			throw new EngineException(ErrorCode.CONFLICT, node, "This node does not serve: its name is taken");
		}, RoutingFixtures.deadlines(), new NoTraffic(), IndexFixtures.index(IndexFixtures.containers("node1")));
		assertThat(containers.stop(NODE, new Running("c1", "web", 1), 3, RequestContext.ofNode()))
			.isEqualTo("This node does not serve: its name is taken");
		assertThat(asked).isTrue();
	}

}
