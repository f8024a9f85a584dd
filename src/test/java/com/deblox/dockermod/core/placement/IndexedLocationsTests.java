package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.holds.TestHolds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@ExtendWith(SharedCluster.class)
class IndexedLocationsTests {

	private static final String DATA = """
			{"Name":"shop_data","Labels":{"com.docker.compose.project":"shop"}}""";

	private final RoutingCluster cluster;

	private final Locations locations;

	private final Holds holds = new TestHolds("a").holds;

	IndexedLocationsTests(RoutingCluster cluster) {
		this.cluster = cluster;
		this.locations = new IndexedLocations(cluster.placement, cluster.index,
				IndexFixtures.resourceIndex(cluster.resources), cluster.places, cluster.nodeA.nodes, this.holds);
	}

	@Test
	void volumeWhenOnlyOtherCopiesHaveItIsThatOfTheAskedNode() {
		container("1", "a");
		volume("b");
		assertThat(volumeFrom(RoutingCluster.A)).isEqualTo(RoutingCluster.A);
		assertThat(this.locations.isVolumeSeparate("shop_data", RoutingCluster.A, Caller.TOKEN)).isTrue();
		assertThat(volumeFrom(RoutingCluster.B)).isEqualTo(RoutingCluster.B);
		assertThat(this.locations.isVolumeSeparate("shop_data", RoutingCluster.B, Caller.TOKEN)).isFalse();
		assertThat(this.locations.placeVolume(JsonMapper.shared().readTree(DATA), RoutingCluster.A,
				Requests.post("volumes", "create")))
			.isEqualTo(RoutingCluster.A);
	}

	@Test
	void volumeWhenItsProjectHasOneCopyIsOnItsNode() {
		volume("b");
		assertThat(volumeFrom(RoutingCluster.A)).isEqualTo(RoutingCluster.B);
		assertThat(this.locations.isVolumeSeparate("shop_data", RoutingCluster.A, Caller.TOKEN)).isFalse();
	}

	@Test
	void copyWhenTheAskedNodeRemovedItsOwnIsNoOtherCopy() {
		container("1", "a");
		container("2", "b");
		volume("b");
		this.cluster.containers.remove("1");
		assertThat(this.locations.copy("shop", RoutingCluster.A))
			.extracting(Locations.ProjectCopy::project, Locations.ProjectCopy::home)
			.containsExactly("shop", RoutingCluster.A);
		assertThat(volumeFrom(RoutingCluster.A)).as("that of b stays").isEqualTo(RoutingCluster.A);
		assertThat(this.locations.home(JsonMapper.shared().readTree(DATA), RoutingCluster.A,
				Requests.post("volumes", "create")))
			.isEqualTo(RoutingCluster.A);
		this.cluster.containers.remove("2");
		this.locations.removedVolume("shop_data", RoutingCluster.B);
		await().untilAsserted(
				() -> assertThat(this.locations.copy("shop", RoutingCluster.A)).as("the project ended").isNull());
	}

	@Test
	void copyLongAfterAClientRemovedItIsStillThatOfItsNode() {
		String project = "agent";
		for (String node : List.of("a", "b")) {
			this.cluster.containers.put(node, new ContainerEntry(node, new NodeName(node), List.of("agent-1"), "alpine",
					"running", Map.of(Labels.PROJECT, project), 0, List.of()));
		}
		this.locations.removedContainer(Objects.requireNonNull(this.cluster.containers.get("a")));
		this.cluster.containers.remove("a");
		assertThat(this.cluster.index.formerHomes(project)).as("as after ten minutes").isEmpty();
		assertThat(this.locations.copy(project, RoutingCluster.A)).extracting(Locations.ProjectCopy::home)
			.isEqualTo(RoutingCluster.A);
		assertThat(this.locations.copy(project, RoutingCluster.C)).isNull();
		this.cluster.containers.remove("b");
		assertThat(this.locations.copy(project, RoutingCluster.A)).isNull();
		assertThat(this.cluster.index.ownCopies()).doesNotContain(project);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void copyThatItsDaemonHasLostStaysThatOfItsNodeUnlessItHasMoved(boolean hasMoved) {
		String project = "direct-" + hasMoved;
		for (String node : List.of("a", "b")) {
			this.cluster.containers.put(node, new ContainerEntry(node, new NodeName(node), List.of("direct-1"),
					"alpine", "running", Map.of(Labels.PROJECT, project), 1, List.of()));
		}
		if (hasMoved) {
			this.cluster.places.moved(project, RoutingCluster.B, Requests.ORIGIN);
		}
		this.cluster.containers.remove("a");
		await().until(() -> this.cluster.index.formerHomes(project).contains(RoutingCluster.A));
		this.cluster.placement.projects().keepOwnCopies();
		assertThat(this.cluster.index.ownCopies().remove(project)).isEqualTo(!hasMoved);
	}

	@Test
	void volumeThatHasMovedAwayFromItsHomeIsNoSecondCopy() {
		container("1", "a");
		ResourceEntry away = new ResourceEntry(ResourceEntry.Kind.VOLUME, "shop_data", RoutingCluster.B, "shop", null,
				VolumeStorage.HOST, null, RoutingCluster.A);
		this.cluster.resources.put("volume/shop_data/b", away);
		assertThat(this.locations.copy("shop", RoutingCluster.A)).isNull();
		container("2", "c");
		assertThat(volumeFrom(RoutingCluster.A)).as("also beside another copy").isEqualTo(RoutingCluster.B);
	}

	@Test
	void warningsWhenSuccessorWithOtherFoldersIsElsewhereNameTheOldNode() {
		this.cluster.containers.put("1", new ContainerEntry("1", RoutingCluster.B, List.of("site"), "alpine", "running",
				null, null, 0, Map.of(Labels.PROJECT, "site"), 1, List.of(), List.of("/srv/v1")));
		this.cluster.containers.remove("1");
		CreateOrder order = new CreateOrder(
				(ObjectNode) JsonMapper.shared().readTree("{\"HostConfig\":{\"Binds\":[\"/srv/v2:/app\"]}}"), "site",
				null, PullPolicy.NEVER, null, RoutingCluster.A, null, null, null, Requests.ORIGIN);
		assertThat(this.locations.warnings(order, RoutingCluster.A)).singleElement()
			.asString()
			.contains("/srv/v1 of b", "constraint:node==b");
		assertThat(this.locations.warnings(order, RoutingCluster.B)).isEmpty();
		for (ProjectChange.Kind kind : List.of(ProjectChange.Kind.DEPLOY, ProjectChange.Kind.RESTORE)) {
			try (Hold _ = this.holds
				.take(ProjectChange.of(kind, Requests.ORIGIN, List.of(HoldScope.project("", "site", "a"))))) {
				assertThat(this.locations.warnings(order, RoutingCluster.A))
					.hasSize((kind == ProjectChange.Kind.RESTORE) ? 0 : 1);
			}
		}
	}

	@Test
	void copyWhenTheAskedNodeRemovedItsVolumesIsNoOtherCopy() {
		volume("a");
		volume("b");
		this.locations.removedVolume("shop_data", RoutingCluster.A);
		assertThat(this.locations.copy("shop", RoutingCluster.A))
			.extracting(Locations.ProjectCopy::project, Locations.ProjectCopy::home)
			.containsExactly("shop", RoutingCluster.A);
	}

	@Test
	void copyAfterAMoveIsTheOnlyOne() {
		volume("a");
		volume("b");
		this.cluster.places.moved("shop", RoutingCluster.B, RequestContext.ofNode());
		this.locations.removedVolume("shop_data", RoutingCluster.A);
		assertThat(this.locations.copy("shop", RoutingCluster.A)).isNull();
		assertThat(volumeFrom(RoutingCluster.A)).isEqualTo(RoutingCluster.B);
	}

	private @Nullable NodeName volumeFrom(NodeName asked) {
		return this.locations.volume("shop_data", asked, Caller.TOKEN);
	}

	private void volume(String node) {
		IndexFixtures.put(this.cluster.resources, IndexFixtures.volume("shop_data", node, "shop"));
	}

	@Test
	void anyContainerFindsOnlyOneOfTheNodeThatTheCallerSees() {
		container("1", "a");
		assertThat(this.locations.anyContainer(RoutingCluster.A, Caller.TOKEN)).extracting(ContainerEntry::id)
			.isEqualTo("1");
		assertThat(this.locations.anyContainer(RoutingCluster.B, Caller.TOKEN)).isNull();
		assertThat(this.locations.anyContainer(RoutingCluster.A, Requests.ofUser("alice").caller())).isNull();
	}

	private void container(String id, String node) {
		this.cluster.containers.put(id, new ContainerEntry(id, new NodeName(node), List.of("shop-db-1"), "alpine",
				"running", Map.of("com.docker.compose.project", "shop"), 1, List.of()));
	}

}
