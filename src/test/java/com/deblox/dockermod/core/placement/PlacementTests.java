package com.deblox.dockermod.core.placement;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

@ExtendWith(SharedCluster.class)
class PlacementTests {

	private final RoutingCluster cluster;

	PlacementTests(RoutingCluster cluster) {
		this.cluster = cluster;
	}

	@Test
	void candidatesAreAllNodesThatAreUpAndRegistered() {
		await().untilAsserted(() -> assertThat(candidates(null)).containsExactly(RoutingCluster.A, RoutingCluster.B,
				RoutingCluster.C));
		this.cluster.nodeA.pool.unregister("b");
		try {
			await()
				.untilAsserted(() -> assertThat(candidates(null)).containsExactly(RoutingCluster.A, RoutingCluster.C));
			await()
				.untilAsserted(() -> assertThat(failure(RoutingCluster.B)).hasMessageContaining("b: it is unregistered")
					.hasMessageContaining("a: another node was asked for"));
		}
		finally {
			this.cluster.nodeA.pool.register("b");
		}
	}

	@Test
	void candidatesWhenNodeIsRequestedAreThatNode() {
		assertThat(candidates(RoutingCluster.B)).containsExactly(RoutingCluster.B);
	}

	@Test
	void candidatesCountsOrdersAndRefusalsByFilter() {
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		this.cluster.placement.bindTo(registry);
		double placed = count(registry, "placements", "result", "placed");
		double refusals = count(registry, "placement.refusals", "filter", "asked-for");
		assertThat(candidates(RoutingCluster.B)).hasSize(1);
		assertThat(count(registry, "placements", "result", "placed")).isEqualTo(placed + 1);
		assertThat(count(registry, "placement.refusals", "filter", "asked-for")).isEqualTo(refusals + 2);
	}

	private static double count(SimpleMeterRegistry registry, String what, String tag, String value) {
		return registry.get("dockermod." + what).tag(tag, value).functionCounter().count();
	}

	@Test
	void candidatesWhenRequestedNodeIsUnknownListsAllNodes() {
		EngineException failure = failure(new NodeName("nowhere"));
		assertThat(failure.errorCode()).isEqualTo(ErrorCode.NOT_FOUND);
		assertThat(failure).hasMessageContaining("a, b, c");
	}

	@Slow
	@Test
	void candidatesWhenDaemonIsDownSaysSinceWhen() {
		this.cluster.nodeC.daemon.isGone(true);
		await().until(() -> this.cluster.nodeA.sees("c", NodeState.ENGINE_DOWN));
		try {
			assertThat(candidates(null)).containsExactly(RoutingCluster.A, RoutingCluster.B);
			EngineException failure = failure(RoutingCluster.C);
			assertThat(failure.errorCode()).isEqualTo(ErrorCode.NO_NODE);
			assertThat(failure).hasMessageContaining("c: its Docker engine is down since 2");
			EngineException gone = this.cluster.placement.unavailable(RoutingCluster.C);
			assertThat(gone).extracting(EngineException::errorCode).isEqualTo(ErrorCode.ENGINE_DOWN);
		}
		finally {
			this.cluster.nodeC.daemon.isGone(false);
			await().until(() -> this.cluster.nodeA.sees("c", NodeState.UP));
		}
		assertThat(this.cluster.placement.unavailable(RoutingCluster.C)).isNull();
	}

	@Test
	void unavailableWhenNodeIsUnknownSaysThatNothingWasMade() {
		EngineException gone = this.cluster.placement.unavailable(new NodeName("nowhere"));
		assertThat(gone).extracting(EngineException::errorCode).isEqualTo(ErrorCode.NODE_LOST);
		assertThat(gone).hasMessageContaining("nothing was made there");
	}

	@Test
	void refuseWhenNodeIsUnfitSaysWhy() {
		NodeStateFilter requested = NodeStateFilter.requested(RoutingCluster.A);
		assertThat(NodeStateFilter.UP.refuse(node("a", NodeState.LOST, true, false)))
			.isEqualTo("it is lost since 1970-01-01T00:00:00Z");
		assertThat(NodeStateFilter.NOT_DRAINING.refuse(node("a", NodeState.UP, true, true)))
			.isEqualTo("it is draining");
		assertThat(NodeStateFilter.REGISTERED.refuse(node("a", NodeState.UP, false, false)))
			.isEqualTo("it is unregistered");
		assertThat(requested.refuse(node("b", NodeState.UP, true, false))).isEqualTo("another node was asked for");
		for (PlacementFilter filter : List.of(NodeStateFilter.UP, NodeStateFilter.NOT_DRAINING,
				NodeStateFilter.REGISTERED, requested)) {
			assertThat(filter.refuse(node("a", NodeState.UP, true, false))).isNull();
		}
	}

	@Test
	void filtersHaveTheNamesThatDashboardsKnow() {
		ObjectNode spec = RoutingCluster.spec("alpine");
		spec.putArray("Env").add("affinity:image!=other");
		CreateOrder order = new CreateOrder(spec, null, null, PullPolicy.NEVER, null, null, Requests.ORIGIN);
		assertThat(this.cluster.placement.candidates(order).filters()).extracting(PlacementFilter::name)
			.containsOnly("asked-for", "up", "registered", "draining", "testcontainers", "platform", "cpus",
					"container", "volume", "constraint", "affinity", "network", "overlay", "address", "guard", "port",
					"reservation", "disk");
	}

	@Test
	void chooseReturnsThePreferredNode() {
		assertThat(choose("{}", RoutingCluster.B)).isEqualTo(RoutingCluster.B);
		assertThat(choose("{}", RoutingCluster.C)).isEqualTo(RoutingCluster.C);
	}

	@Test
	void chooseWhenNetworkIsAContainersReturnsItsNode() {
		this.cluster.dockerB.containers.put("full", "web");
		assertThat(choose("{\"HostConfig\":{\"NetworkMode\":\"container:web\"}}", RoutingCluster.C))
			.isEqualTo(RoutingCluster.B);
	}

	private NodeName choose(String spec, NodeName preferred) {
		return this.cluster.placement.choose((ObjectNode) JsonMapper.shared().readTree(spec), List.of(preferred),
				Requests.post("build"));
	}

	private List<NodeName> candidates(@Nullable NodeName node) {
		return this.cluster.placement.candidates(order(node)).all();
	}

	private EngineException failure(NodeName node) {
		return catchThrowableOfType(EngineException.class, () -> candidates(node));
	}

	private static CreateOrder order(@Nullable NodeName node) {
		return new CreateOrder(RoutingCluster.spec("alpine"), null, null, PullPolicy.NEVER, node, null,
				Requests.ORIGIN);
	}

	private static Node node(String name, NodeState state, boolean registered, boolean draining) {
		return NodeFixtures.node(new NodeName(name), state, Instant.EPOCH, registered, draining, "", Map.of(), null);
	}

}
