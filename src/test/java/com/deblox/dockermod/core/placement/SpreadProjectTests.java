package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests the placement of a project whose home is a, and whose network spans three hosts.
 */
@ExtendWith(SharedCluster.class)
class SpreadProjectTests {

	private static final String GATEWAY = "host.docker.internal:host-gateway";

	private final RoutingCluster cluster;

	SpreadProjectTests(RoutingCluster cluster) {
		this.cluster = cluster;
		Map.of("a", 0, "b", 14, "c", 13)
			.forEach((node, slice) -> IndexFixtures.put(cluster.resources, IndexFixtures.share(node, slice)));
		replica("db", 1, "a");
	}

	@Test
	void candidatesWhenServiceUsesHostGatewayAreTheHome() {
		assertThat(candidates("mail:192.0.2.7")).hasSize(3);
		assertThat(candidates(GATEWAY)).containsExactly(RoutingCluster.A);
		assertThat(candidates("host=host-gateway")).containsExactly(RoutingCluster.A);
		assertThat(candidates(GATEWAY, "constraint:node!=a")).containsExactlyInAnyOrder(RoutingCluster.B,
				RoutingCluster.C);
	}

	@Test
	void candidatesWhenReplicaRunsElsewhereAreItsHostOnlyIfItHasHostGatewayAlready() {
		replica("web", 1, "b");
		this.cluster.dockerB.engine().answers(200, "{\"HostConfig\":{}}");
		assertThat(candidates(GATEWAY)).containsExactly(RoutingCluster.A);
		this.cluster.dockerB.engine().answers(200, "{\"HostConfig\":{\"ExtraHosts\":[\"" + GATEWAY + "\"]}}");
		assertThat(candidates(GATEWAY)).containsExactly(RoutingCluster.B);
	}

	@Test
	void candidatesWhenHomeIsDrainingAreOtherHostsOnlyIfHostGatewayRunsThereAlready() {
		replica("web", 1, "a");
		this.cluster.nodeA.pool.drain("a");
		try {
			assertThatThrownBy(() -> candidates(GATEWAY)).hasMessageContaining("a: it is draining");
			replica("web", 2, "b");
			assertThat(candidates(GATEWAY)).containsExactlyInAnyOrder(RoutingCluster.B, RoutingCluster.C);
		}
		finally {
			this.cluster.nodeA.pool.undrain("a");
		}
	}

	@Test
	void candidatesWhenAShareIsFullAreTheOtherHostsUnlessOnlyThatOneIsPossible() {
		IntStream.rangeClosed(1, 12).forEach((number) -> replica("worker", number, "b"));
		assertThat(candidates("mail:192.0.2.7")).hasSize(3);
		replica("worker", 13, "b");
		assertThat(candidates("mail:192.0.2.7")).containsExactlyInAnyOrder(RoutingCluster.A, RoutingCluster.C);
		assertThat(candidates("mail:192.0.2.7", "constraint:node==b")).containsExactly(RoutingCluster.B);
	}

	private void replica(String service, int number, String node) {
		String id = service + number;
		this.cluster.containers.put(id,
				new ContainerEntry(id, new NodeName(node), List.of("shop-" + service + "-" + number), "alpine",
						"running", Map.of(Labels.PROJECT, "shop", Labels.SERVICE, service, Labels.HOME, "a"), 1,
						List.of("shop_default")));
	}

	private List<NodeName> candidates(String extraHost, String... variables) {
		ObjectNode spec = RoutingCluster.spec("alpine");
		spec.putObject("Labels").put(Labels.PROJECT, "shop").put(Labels.SERVICE, "web");
		spec.putObject("HostConfig").put("NetworkMode", "shop_default").putArray("ExtraHosts").add(extraHost);
		List.of(variables).forEach(spec.putArray("Env")::add);
		return this.cluster.placement
			.candidates(new CreateOrder(spec, "shop-web-1", null, PullPolicy.NEVER, null, RoutingCluster.A, null, null,
					null, Requests.ORIGIN))
			.all();
	}

}
