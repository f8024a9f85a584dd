package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.holds.TestHolds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.routing.FakeDocker;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The ways in which tools recreate a container, while they are connected to another node
 * than its own.
 */
@ExtendWith(SharedCluster.class)
class OriginalFinderTests {

	private static final String FOLDER = "{\"HostConfig\":{\"Binds\":[\"/srv/f:/d\"]}}";

	private final RoutingCluster cluster;

	private final Locations locations;

	OriginalFinderTests(RoutingCluster cluster) {
		this.cluster = cluster;
		this.locations = new IndexedLocations(cluster.placement, cluster.index,
				IndexFixtures.resourceIndex(cluster.resources), cluster.places, cluster.nodeA.nodes,
				new TestHolds("a").holds);
	}

	/** As Watchtower does. */
	@Test
	void candidatesWhenToolRemovesAndCreatesWithoutNameAreTheOldNode() {
		container("1", "c", "f", "");
		remove("1");
		assertThat(candidates(null, FOLDER)).containsExactly(RoutingCluster.C);
		assertThat(candidates("fresh", FOLDER)).as("a person made another container").containsExactly(RoutingCluster.A);
		assertThat(candidates(null, "{\"HostConfig\":{\"Binds\":[\"/srv/g:/d\"]}}")).as("other files")
			.containsExactly(RoutingCluster.A);
	}

	/** As What's Up Docker, Ansible and Ouroboros do. */
	@Test
	void candidatesWhenToolRemovesAndCreatesWithTheNameAreTheOldNode() {
		container("1", "c", "f", "");
		remove("1");
		assertThat(candidates("f", FOLDER)).containsExactly(RoutingCluster.C);
	}

	/** As Portainer does. */
	@Test
	void candidatesWhenToolRenamesAndCreatesWithTheNameAreTheOldNode() {
		container("1", "c", "f", "");
		container("1", "c", "f-old", "");
		assertThat(candidates("f", FOLDER)).containsExactly(RoutingCluster.C);
	}

	/** The copied spec has the label of the request that created the old container. */
	@Test
	void candidatesWhenToolCreatesFirstWithAnotherNameAreTheOldNode() {
		container("1", "c", "f", "");
		String copy = "{\"Labels\":{\"dockermod.request\":\"r1\"}," + FOLDER.substring(1);
		this.cluster.dockers().forEach((docker) -> listsOriginal(docker, docker.node().equals(RoutingCluster.C)));
		assertThat(candidates("f-new", copy)).containsExactly(RoutingCluster.C);
		assertThat(candidates(null, copy)).containsExactly(RoutingCluster.C);
		this.cluster.dockers().forEach((docker) -> listsOriginal(docker, false));
		assertThat(candidates("f-new", copy)).containsExactly(RoutingCluster.A);
	}

	@Test
	void candidatesWhenEqualAgentsAreMadeAnewAreOneNodeEach() {
		for (String node : List.of("b", "c")) {
			container(node, node, "agent-" + node, "");
			remove(node);
		}
		CreateOrder order = order(null, FOLDER);
		for (NodeName node : List.of(RoutingCluster.C, RoutingCluster.B, RoutingCluster.A)) {
			try (Assignments assignments = this.cluster.placement.assign(order)) {
				assertThat(assignments.nodes()).as("the last one first, and then a new one").containsExactly(node);
				this.cluster.placement.settle(order, assignments);
			}
		}
	}

	/**
	 * Otherwise, the container would join the copy of the node that received the request.
	 */
	@Test
	void candidatesWhenHostsBeganProjectApartAreTheOldNode() {
		container("1", "a", "shop-web-1", "shop");
		container("2", "c", "shop-web-1", "shop");
		remove("2");
		Candidates candidates = this.cluster.placement.candidates(order(null, """
				{"Labels":{"com.docker.compose.project":"shop"},"HostConfig":{"Binds":["/srv/f:/d"]}}"""));
		assertThat(candidates.all()).containsExactly(RoutingCluster.C);
		assertThat(candidates.home()).isEqualTo(RoutingCluster.C);
	}

	private static void listsOriginal(FakeDocker docker, boolean has) {
		docker.engine()
			.answers((request) -> "{\"label\":[\"dockermod.request=r1\"]}".equals(request.path().parameter("filters"))
					? docker.engine().answer(200, has ? "[{\"Id\":\"1\"}]" : "[]") : docker.execute(request));
	}

	private void container(String id, String node, String name, String project) {
		this.cluster.containers.put(id,
				new ContainerEntry(id, new NodeName(node), List.of(name), "alpine", "running", null, null, 0,
						project.isEmpty() ? Map.of() : Map.of("com.docker.compose.project", project), 1, List.of(),
						List.of("/srv/f")));
	}

	/** Removes a container as a client of a does. */
	private void remove(String id) {
		ContainerEntry container = Objects.requireNonNull(this.locations.container(id, Caller.TOKEN));
		this.cluster.containers.remove(id);
		this.locations.removedContainer(container);
		await().until(() -> this.cluster.index.byId(id).isEmpty());
	}

	private List<NodeName> candidates(@Nullable String name, String spec) {
		return this.cluster.placement.candidates(order(name, spec)).all();
	}

	private static CreateOrder order(@Nullable String name, String spec) {
		ObjectNode tree = (ObjectNode) JsonMapper.shared().readTree(spec);
		return new CreateOrder(tree, name, null, PullPolicy.NEVER, null, RoutingCluster.A, null, null, null,
				Requests.ORIGIN);
	}

}
