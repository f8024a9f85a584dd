package com.deblox.dockermod.features.moves;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;

import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the moves that spread the groups evenly, and changes nothing. Each step takes
 * the move that most lowers the sum of the squared loads. So the search always ends, and
 * never chooses a move that only swaps two loads.
 */
final class RebalancePlanner {

	private final Map<NodeName, Load> loads = new TreeMap<>();

	private final Map<MoveGroup, NodeName> places = new LinkedHashMap<>();

	private final BiPredicate<MoveGroup, NodeName> isAllowed;

	private RebalancePlanner(Collection<NodeName> nodes, List<MoveGroup> groups,
			BiPredicate<MoveGroup, NodeName> isAllowed) {
		this.isAllowed = isAllowed;
		nodes.forEach((node) -> this.loads.put(node, new Load()));
		groups.forEach((group) -> place(group, group.node()));
	}

	/**
	 * Plans the moves.
	 * @param nodes the nodes that share the load
	 * @param isAllowed whether a node can take a group. It is asked only about moves that
	 * would help
	 * @return the plan, which moves no group twice
	 */
	static Result plan(Collection<NodeName> nodes, List<MoveGroup> groups, BiPredicate<MoveGroup, NodeName> isAllowed) {
		RebalancePlanner balance = new RebalancePlanner(nodes, groups, isAllowed);
		Map<MoveGroup, NodeName> moves = new LinkedHashMap<>();
		for (Step step = balance.next(); step != null; step = balance.next()) {
			balance.place(step.group(), step.target());
			moves.remove(step.group());
			if (!step.target().equals(step.group().node())) {
				moves.put(step.group(), step.target());
			}
		}
		Map<NodeName, Integer> spread = new TreeMap<>();
		balance.loads.forEach((node, load) -> spread.put(node, load.weight));
		return new Result(moves, spread);
	}

	private void place(MoveGroup group, NodeName node) {
		NodeName before = this.places.put(group, node);
		if (before != null) {
			load(before).add(group, -1);
		}
		load(node).add(group, 1);
	}

	private Load load(NodeName node) {
		return Objects.requireNonNull(this.loads.get(node));
	}

	private @Nullable Step next() {
		Step best = null;
		for (Map.Entry<MoveGroup, NodeName> place : this.places.entrySet()) {
			MoveGroup group = place.getKey();
			Load source = load(place.getValue());
			for (Map.Entry<NodeName, Load> node : this.loads.entrySet()) {
				Load target = node.getValue();
				int gain = group.weight() * (source.weight - target.weight - group.weight());
				if (gain > 0 && !target.hasPortOf(group)) {
					Step step = new Step(group, node.getKey(), gain, target.replicas(group) - source.replicas(group));
					if (step.isBetterThan(best)
							&& (step.target().equals(group.node()) || this.isAllowed.test(group, step.target()))) {
						best = step;
					}
				}
			}
		}
		return best;
	}

	/**
	 * The planned moves and their outcome.
	 *
	 * @param moves the target of each group that moves, in the order of the moves
	 * @param spread the load of each node after these moves
	 */
	record Result(Map<MoveGroup, NodeName> moves, Map<NodeName, Integer> spread) {
	}

	/** A possible move. Its crowding is higher if it joins replicas of one service. */
	private record Step(MoveGroup group, NodeName target, int gain, int crowding) {

		boolean isBetterThan(@Nullable Step other) {
			return other == null || this.gain > other.gain
					|| (this.gain == other.gain && this.crowding < other.crowding);
		}

	}

	/** The totals of the groups on one node. */
	private static final class Load {

		private final Map<String, Integer> services = new HashMap<>();

		private final Map<String, Integer> ports = new HashMap<>();

		private int weight;

		void add(MoveGroup group, int sign) {
			this.weight += sign * group.weight();
			group.services().forEach((service) -> this.services.merge(service, sign, Integer::sum));
			group.ports().forEach((port) -> this.ports.merge(port, sign, Integer::sum));
		}

		int replicas(MoveGroup group) {
			return group.services().stream().mapToInt((service) -> this.services.getOrDefault(service, 0)).sum();
		}

		boolean hasPortOf(MoveGroup group) {
			return group.ports().stream().anyMatch((port) -> this.ports.getOrDefault(port, 0) > 0);
		}

	}

}
