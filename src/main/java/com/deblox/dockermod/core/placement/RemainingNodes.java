package com.deblox.dockermod.core.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;

/**
 * The nodes that the filters of one order have left so far. Not thread-safe.
 */
final class RemainingNodes {

	private final PlacementMetrics metrics;

	private List<Node> nodes;

	private final Map<NodeName, String> refusals = new HashMap<>();

	private final List<PlacementFilter> filters = new ArrayList<>();

	RemainingNodes(List<Node> nodes, PlacementMetrics metrics) {
		this.nodes = nodes;
		this.metrics = metrics;
	}

	List<Node> nodes() {
		return this.nodes;
	}

	/** Returns the reason for each excluded node. */
	Map<NodeName, String> refusals() {
		return this.refusals;
	}

	/** Returns all filters so far, for the reservations. */
	List<PlacementFilter> filters() {
		return this.filters;
	}

	void apply(PlacementFilter... filters) {
		for (PlacementFilter filter : filters) {
			this.filters.add(filter);
			if (this.nodes.isEmpty()) {
				continue;
			}
			filter.prepare(this.nodes);
			List<Node> remaining = new ArrayList<>();
			for (Node node : this.nodes) {
				String refusal = filter.refuse(node);
				if (refusal == null) {
					remaining.add(node);
				}
				else {
					this.refusals.put(node.name(), refusal);
					this.metrics.refusedBy(filter.name());
				}
			}
			this.nodes = remaining;
		}
	}

	/**
	 * Applies the soft rules one after the other. A rule that no node meets has no
	 * effect.
	 * @return the nodes that meet the rules; the others remain, too
	 */
	List<NodeName> preferred(PlacementRules rules, ConstraintFilter constraints, AffinityFilter affinities) {
		List<Node> preferred = this.nodes;
		for (PlacementExpression constraint : rules.constraints()) {
			if (constraint.isSoft()) {
				List<Node> meeting = preferred.stream().filter((node) -> constraints.isMet(constraint, node)).toList();
				preferred = meeting.isEmpty() ? preferred : meeting;
			}
		}
		for (PlacementExpression affinity : rules.affinities()) {
			if (affinity.isSoft() && preferred.size() > 1) {
				Map<NodeName, Boolean> met = affinities.evaluate(affinity, preferred);
				List<Node> meeting = preferred.stream()
					.filter((node) -> Boolean.TRUE.equals(met.get(node.name())))
					.toList();
				preferred = meeting.isEmpty() ? preferred : meeting;
			}
		}
		return preferred.stream().map(Node::name).toList();
	}

	List<NodeName> namesWithout(List<NodeName> preferred) {
		return this.nodes.stream().map(Node::name).filter((node) -> !preferred.contains(node)).toList();
	}

}
