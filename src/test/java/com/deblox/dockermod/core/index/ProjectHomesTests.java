package com.deblox.dockermod.core.index;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * A project that spans the hosts a and b, after its first home c was given up and has
 * returned.
 */
class ProjectHomesTests {

	private final Set<String> gone = new HashSet<>();

	private final Nodes nodes = mock();

	private final ShardedMap<ContainerEntry> containers = IndexFixtures.containers("a");

	private final ShardedMap<ResourceEntry> resources = IndexFixtures.resources("a");

	private final ProjectHomes homes = new ProjectHomes(this.nodes, IndexFixtures.index(this.containers),
			IndexFixtures.resourceIndex(this.resources));

	@BeforeEach
	void giveUpTheHomeAndLetItReturn() {
		Node node = mock();
		given(this.nodes.presentName(any(), anyLong())).will((call) -> call.getArgument(0));
		given(this.nodes.isGone(any())).will((call) -> this.gone.contains(call.<NodeName>getArgument(0).value()));
		given(this.nodes.find(any(NodeName.class)))
			.will((call) -> this.gone.contains(call.<NodeName>getArgument(0).value()) ? null : node);
		IndexFixtures.put(this.resources, IndexFixtures.overlay("shop", "a"));
		assertHomeAfterTracking("c");
		this.gone.add("c");
		assertHomeAfterTracking("a");
		this.gone.clear();
	}

	@Test
	void homeWhenTheFirstOneReturnsEmptyStaysTheHeir() {
		assertHomeAfterTracking("a");
		this.containers.put("new", container("new", "c", "a"));
		assertHomeAfterTracking("a");
	}

	@Test
	void homeWhenTheFirstOneReturnsWithAContainerIsThatHost() {
		this.containers.put("old", container("old", "c", "c"));
		assertHomeAfterTracking("c");
	}

	@Test
	void homeWhenTheFirstOneReturnsWithAVolumeIsThatHost() {
		IndexFixtures.put(this.resources, IndexFixtures.volume("shop_files", "c", "shop"));
		assertHomeAfterTracking("c");
	}

	@Test
	void homeWhenTheFirstOneReturnsWithAReplacedContainerStaysTheHeir() {
		this.homes.resources().setReplaced((project, host) -> host.value().equals("c"));
		this.containers.put("old", container("old", "c", "c"));
		IndexFixtures.put(this.resources,
				this.homes.withPresentHome(IndexFixtures.volume("shop_data", "b", "shop").withHome("c")));
		List.of("a", "b").forEach(this::track);
		assertThat(this.homes.ofProject("shop")).containsExactly(new NodeName("a"));
		assertThat(this.homes.resources().nodesOfVolumes("shop")).containsExactly(new NodeName("a"));
	}

	@Test
	void homeWhenAllNodesHaveReadTheLabelsAgainIsThatOfTheNewerContainers() {
		this.containers.put("new", container("new", "a", "a"));
		List.of("a", "b").forEach((host) -> this.containers.put("on-" + host, container("on-" + host, host, "c")));
		IndexFixtures.put(this.resources, IndexFixtures.volume("shop_data", "b", "shop").withHome("c"));
		assertHomeAfterTracking("a");
	}

	@Test
	void homeWhenTheHeirIsGoneTooIsTheNextHeir() {
		this.gone.add("a");
		assertHomeAfterTracking("b");
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "b" })
	void presentWhenOnlyOneHostHasCorrectedItsEntriesIsTheSameHeirForAll(String first) {
		this.gone.add("c");
		List.of("a", "b").forEach((host) -> this.containers.put("on-" + host, container("on-" + host, host, "c")));
		track(first);
		assertThat(this.homes.containers().byProject("shop")).map(this.homes::present)
			.containsExactly(new NodeName("a"), new NodeName("a"));
	}

	private void track(String host) {
		ContainerEntry listed = container("on-" + host, host, "c");
		this.containers.put(listed.id(), listed.withLabel(Labels.HOME, this.homes.of(listed).value()));
	}

	private void assertHomeAfterTracking(String home) {
		List.of("a", "b").forEach(this::track);
		IndexFixtures.put(this.resources,
				this.homes.withPresentHome(IndexFixtures.volume("shop_data", "b", "shop").withHome("c")));
		assertThat(this.homes.containers().homes("shop")).containsExactly(new NodeName(home));
		assertThat(this.homes.resources().nodesOfVolumes("shop")).containsExactly(new NodeName(home));
		assertThat(this.homes.containers().formerHomes("shop")).isEmpty();
		assertThat(this.homes.resources().formerNodesOfVolumes("shop")).isEmpty();
	}

	private static ContainerEntry container(String id, String host, String home) {
		return new ContainerEntry(id, new NodeName(host), List.of(id), "alpine", "running",
				Map.of(Labels.PROJECT, "shop", Labels.HOME, home), 1, List.of("shop_default"));
	}

}
