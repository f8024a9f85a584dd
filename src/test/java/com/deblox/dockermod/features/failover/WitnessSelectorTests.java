package com.deblox.dockermod.features.failover;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.hazelcast.cluster.Member;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link WitnessSelector}. This node is {@code a}.
 */
class WitnessSelectorTests {

	private final CopyRecords copies = new CopyFixtures("a").copies;

	@Test
	void forNewTakesTheConfiguredNodes() {
		witnessed("a", "b", "c");
		assertThat(choice("a b c d", "", "b", "c", "z").forNew()).containsExactly("b", "c", "z");
	}

	@Test
	void forNewPrefersMembersToLostNodes() {
		assertThat(choice("a c d e", "b").forNew()).containsExactly("a", "c", "d");
		assertThat(choice("a c", "b").forNew()).containsExactly("a", "b", "c");
	}

	@Test
	void forNewTakesTheWitnessesOfOtherContainersWhileAllAreMembers() {
		witnessed("a");
		witnessed("b", "d", "e");
		assertThat(choice("a b c d e", "").forNew()).containsExactly("b", "d", "e");
		assertThat(choice("a b c d", "e").forNew()).containsExactly("a", "b", "c");
	}

	@Test
	void forNewWhenClusterHasTwoNodesNamesTheOtherPolicy() {
		assertThatThrownBy(choice("a b", "")::forNew).hasMessageContainingAll("three nodes", "has 2",
				"the policy on-node-failure-or-split");
	}

	@Test
	void forForcedWhenMostWitnessesAreLostIsThisNode() {
		assertThat(choice("a b", "c").forForced()).containsExactly("a", "b", "c");
		assertThat(choice("a", "b c").forForced()).containsExactly("a");
		assertThat(choice("a b", "c d", "b", "c", "d").forForced()).containsExactly("a");
	}

	private void witnessed(String... witnesses) {
		this.copies.put(CopyFixtures.copy(CopyFixtures.mark(String.join("", witnesses), 0, witnesses), "a", 0,
				CopyFixtures.summary("web", Map.of())));
	}

	private WitnessSelector choice(String members, String lost, String... configured) {
		List<String> up = List.of(members.split(" ", -1));
		List<Node> all = Stream.of((members + " " + lost).trim().split(" ", -1))
			.sorted()
			.map((name) -> NodeFixtures.node(new NodeName(name), up.contains(name) ? NodeState.UP : NodeState.LOST,
					Instant.EPOCH, true, false, "", Map.of(), null))
			.toList();
		Member member = mock();
		Nodes nodes = mock();
		given(nodes.self()).willReturn(new NodeName("a"));
		given(nodes.all()).willReturn(all);
		given(nodes.member(any()))
			.willAnswer((call) -> up.contains(call.<NodeName>getArgument(0).value()) ? member : null);
		return new WitnessSelector(List.of(configured), nodes, this.copies);
	}

}
