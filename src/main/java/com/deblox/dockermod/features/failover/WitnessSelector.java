package com.deblox.dockermod.features.failover;

import java.util.Comparator;
import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;

/**
 * Chooses the witnesses of a new container. The container keeps them, so nodes with
 * different settings cannot disagree about it.
 *
 * @param configured the witnesses in the settings; can be empty
 * @param copies the containers that have witnesses already
 */
record WitnessSelector(List<String> configured, Nodes nodes, CopyRecords copies) {

	private static final int LEAST = 3;

	/**
	 * Chooses the witnesses of a new container. Prefers those of other containers,
	 * because a host needs a majority of each set.
	 */
	List<String> forNew() {
		List<String> witnesses = find();
		if (witnesses.size() < LEAST) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The policy on-node-failure needs three nodes as witnesses, and the cluster has " + witnesses.size()
							+ ": add a node, which may be drained, or use the policy on-node-failure-or-split");
		}
		return witnesses;
	}

	/**
	 * Chooses the witnesses for a forced failover. If most of them are lost, this node is
	 * the only one.
	 */
	List<String> forForced() {
		List<String> witnesses = find();
		return (witnesses.size() >= LEAST && witnesses.stream().filter(this::isMember).count() * 2 > witnesses.size())
				? witnesses : List.of(this.nodes.self().value());
	}

	private List<String> find() {
		if (!this.configured.isEmpty()) {
			return this.configured;
		}
		return this.copies.living()
			.map((copy) -> copy.label().witnesses())
			.filter((witnesses) -> witnesses.size() >= LEAST && witnesses.stream().allMatch(this::isMember))
			.findFirst()
			.orElseGet(() -> this.nodes.all()
				.stream()
				.sorted(Comparator.comparing(Node::isLost))
				.limit(LEAST)
				.map((node) -> node.name().value())
				.sorted()
				.toList());
	}

	private boolean isMember(String name) {
		return this.nodes.member(new NodeName(name)) != null;
	}

}
