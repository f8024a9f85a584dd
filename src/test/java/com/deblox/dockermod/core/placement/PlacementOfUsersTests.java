package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.provisioning.ContainerCreator;
import com.deblox.dockermod.core.routing.FakeDocker;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests that a user's containers respect those of others, and that errors do not tell
 * about them.
 */
@ExtendWith(SharedCluster.class)
class PlacementOfUsersTests {

	private static final RequestContext ALICE = Requests.ofUser("alice");

	private static final RequestContext BOB = Requests.ofUser("bob");

	private static final String SHOP = "{\"Labels\":{\"com.docker.compose.project\":\"shop\"}}";

	private final RoutingCluster cluster;

	private final ContainerCreator creator;

	PlacementOfUsersTests(RoutingCluster cluster, ContainerCreator creator) {
		this.cluster = cluster;
		this.creator = creator;
	}

	@Test
	void candidatesWhenAnotherHasThePortDoNotNameTheContainer() {
		for (FakeDocker docker : this.cluster.dockers()) {
			docker.engine().answers((request) -> docker.engine().answer(200, request.caller().isAdmin() ? """
					[{"Id":"1","Names":["/web"],"Ports":[{"PublicPort":8000,"Type":"tcp"}]}]""" : "[]"));
		}
		put("1", "a", "bob", Map.of());
		String spec = "{\"HostConfig\":{\"PortBindings\":{\"80/tcp\":[{\"HostPort\":\"8000\"}]}}}";
		assertThat(failure(spec, ALICE)).hasMessageContaining("a: port 8000/tcp is taken; ")
			.hasMessageNotContaining("web");
		assertThat(failure(spec, BOB)).hasMessageContaining("a: port 8000/tcp is taken by web");
	}

	@Test
	void candidatesWhenAnotherHasTheVolumeAreNone() {
		IndexFixtures.put(this.cluster.resources, IndexFixtures.volume("data", "c", "", "bob"));
		String spec = "{\"HostConfig\":{\"Binds\":[\"data:/d\"]}}";
		EngineException taken = failure(spec, ALICE);
		assertThat(taken.errorCode()).isEqualTo(ErrorCode.CONFLICT);
		assertThat(taken).hasMessageStartingWith(
				"volume with name data already exists, and belongs to somebody else: choose another name");
		assertThat(candidates(spec, BOB)).containsExactly(RoutingCluster.C);
		assertThat(candidates(spec, Requests.ORIGIN)).containsExactly(RoutingCluster.C);
	}

	@Test
	void candidatesWhenProjectsOfSeveralOwnersHaveOneNameAreApart() {
		Map<String, String> project = Map.of(Labels.PROJECT, "shop");
		put("1", "b", "alice", project);
		put("2", "c", "bob", project);
		assertThat(candidates(SHOP, ALICE)).containsExactly(RoutingCluster.B);
		assertThat(candidates(SHOP, BOB)).containsExactly(RoutingCluster.C);
		assertThat(candidates(SHOP, Requests.ORIGIN)).as("a new project").containsExactly(RoutingCluster.A);
		assertThat(this.cluster.placement.projects().copy("alice/shop", null)).isNull();
	}

	@Test
	void candidatesWhenTheNetworkBelongsToAnotherAreAllNodes() {
		this.cluster.containers.put("1", new ContainerEntry("1", RoutingCluster.B, List.of("db"), "alpine", "running",
				Map.of(), 1, List.of("back")));
		for (FakeDocker docker : this.cluster.dockers()) {
			docker.engine()
				.answers((request) -> docker.engine().answer(request.caller().equals(BOB.caller()) ? 200 : 404, "{}"));
		}
		String spec = "{\"HostConfig\":{\"NetworkMode\":\"back\"}}";
		assertThat(candidates(spec, BOB)).containsExactly(RoutingCluster.B);
		this.cluster.claimed.clear();
		assertThat(candidates(spec, ALICE)).hasSize(3);
	}

	@Test
	void createAddsTheOwnerToTheIndex() {
		assertThat(ownerOfCreated("x", "{\"Image\":\"alpine\"}", ALICE)).isEqualTo("alice");
		String ofGroup = "{\"Image\":\"alpine\",\"Labels\":{\"dockermod.owner\":\"@dev\"}}";
		assertThat(ownerOfCreated("y", ofGroup, ALICE)).as("no member").isEqualTo("alice");
		assertThat(ownerOfCreated("z", ofGroup, Requests.ofUser("eve", "dev"))).isEqualTo("@dev");
		assertThat(ownerOfCreated("a", ofGroup, Requests.ORIGIN)).as("not verified yet").isNull();
	}

	private @Nullable String ownerOfCreated(String name, String spec, RequestContext context) {
		this.creator.create(order(spec, name, context));
		return this.cluster.index.byName(name).getFirst().owner();
	}

	private void put(String id, String node, String owner, Map<String, String> labels) {
		this.cluster.containers.put(id, IndexFixtures.of(owner,
				new ContainerEntry(id, new NodeName(node), List.of("web"), "alpine", "running", labels, 1, List.of())));
	}

	private EngineException failure(String spec, RequestContext context) {
		return catchThrowableOfType(EngineException.class, () -> candidates(spec, context));
	}

	private List<NodeName> candidates(String spec, RequestContext context) {
		return this.cluster.placement.candidates(order(spec, null, context)).all();
	}

	private static CreateOrder order(String spec, @Nullable String name, RequestContext context) {
		ObjectNode tree = (ObjectNode) JsonMapper.shared().readTree(spec);
		return new CreateOrder(tree, name, null, PullPolicy.NEVER, null, RoutingCluster.A, null, null, null, context);
	}

}
