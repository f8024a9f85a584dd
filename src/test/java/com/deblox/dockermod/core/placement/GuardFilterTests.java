package com.deblox.dockermod.core.placement;

import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.routing.FakeDocker;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that a container with a failover policy goes only to hosts that can enforce it.
 */
@ExtendWith(SharedCluster.class)
class GuardFilterTests {

	private final RoutingCluster cluster;

	GuardFilterTests(RoutingCluster cluster) {
		this.cluster = cluster;
	}

	@Test
	void candidatesForTheStrongPromiseAreTheHostsWithAGuard() {
		guard(this.cluster.dockerA, 200, "false");
		guard(this.cluster.dockerB, 200, "true");
		guard(this.cluster.dockerC, 404, "{\"message\":\"page not found\"}");
		assertThat(candidates("on-node-failure")).containsExactly(RoutingCluster.B);
		guard(this.cluster.dockerB, 200, "false");
		assertThatThrownBy(() -> candidates("on-node-failure")).hasMessageContainingAll("b: its guard does not run",
				"enable --now dockermod-guard", "c: it did not answer");
	}

	@ParameterizedTest
	@ValueSource(strings = { "on-node-failure-or-split", "off" })
	void candidatesForOtherContainersAskNoGuard(String policy) {
		assertThat(candidates(policy)).contains(RoutingCluster.A);
		assertThat(this.cluster.asked()).noneMatch((request) -> request.contains("guard"));
	}

	private static void guard(FakeDocker docker, int status, String answer) {
		docker.engine()
			.answers((request) -> request.operation().name().equals("GET /host/lease/guard")
					? docker.engine().answer(status, answer) : docker.execute(request));
	}

	private List<NodeName> candidates(String policy) {
		ObjectNode spec = RoutingCluster.spec("alpine");
		spec.putArray("Env").add("reschedule:" + policy);
		return this.cluster.placement
			.candidates(new CreateOrder(spec, null, null, PullPolicy.NEVER, null, null, Requests.ORIGIN))
			.all();
	}

}
