package com.deblox.dockermod.core.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerIndex;
import org.jspecify.annotations.Nullable;

/**
 * Spreads new containers evenly. The numbers that the nodes get of one order differ by at
 * most one, unless a node is full, and the least loaded nodes get the remainder. The load
 * of a node is the number of its containers, with the creates in flight. In a project
 * that spans hosts, the replicas of the same service count first. Thread-safe.
 * <p>
 * If clients create containers through different nodes at the same time, equal nodes
 * differ by at most one new container for each client.
 */
final class SpreadStrategy {

	private final ContainerIndex index;

	private final Map<NodeName, Integer> inFlight = new HashMap<>();

	private final Map<Replica, Integer> replicasInFlight = new HashMap<>();

	SpreadStrategy(ContainerIndex index) {
		this.index = index;
	}

	/** Returns an independent copy with the same loads. */
	synchronized SpreadStrategy copy() {
		SpreadStrategy copy = new SpreadStrategy(this.index);
		copy.inFlight.putAll(this.inFlight);
		copy.replicasInFlight.putAll(this.replicasInFlight);
		return copy;
	}

	/**
	 * Assigns containers to nodes. The caller must call {@link #done} for each.
	 * @param nodes the candidates
	 * @param reserve reserves room for one container on a node, and returns false if the
	 * node is full
	 * @param service the service of the containers if they spread, or {@code null}
	 * @return a node for each container; fewer if all nodes are full
	 */
	synchronized List<NodeName> assign(List<NodeName> nodes, int containers, Predicate<NodeName> reserve,
			@Nullable Service service) {
		List<NodeName> sorted = new ArrayList<>(nodes);
		// equal loads come in random order, since several nodes assign at the same time
		Collections.shuffle(sorted);
		Map<NodeName, Integer> loads = new HashMap<>();
		sorted.forEach((node) -> loads.put(node, load(node)));
		Map<NodeName, Integer> replicas = replicas(service);
		sorted.sort(Comparator.comparing((NodeName node) -> replicas.getOrDefault(node, 0)).thenComparing(loads::get));
		List<NodeName> assigned = new ArrayList<>(containers);
		Deque<NodeName> round = new ArrayDeque<>(sorted);
		while (assigned.size() < containers && !round.isEmpty()) {
			NodeName node = round.removeFirst();
			if (reserve.test(node)) {
				assigned.add(node);
				this.inFlight.merge(node, 1, Integer::sum);
				this.replicasInFlight.merge(new Replica(node, service), 1, Integer::sum);
				round.addLast(node);
			}
		}
		return assigned;
	}

	/** Reports that one create in flight has finished, successfully or not. */
	synchronized void done(NodeName assigned, @Nullable Service service) {
		subtract(this.inFlight, assigned);
		subtract(this.replicasInFlight, new Replica(assigned, service));
	}

	private static <K> void subtract(Map<K, Integer> counts, K key) {
		counts.computeIfPresent(key, (same, count) -> (count > 1) ? Integer.valueOf(count - 1) : null);
	}

	private Map<NodeName, Integer> replicas(@Nullable Service service) {
		Map<NodeName, Integer> replicas = new HashMap<>();
		if (service != null) {
			this.index.byProject(service.project())
				.stream()
				.filter((container) -> service.name().equals(container.labels().get(Labels.SERVICE)))
				.forEach((container) -> replicas.merge(container.node(), 1, Integer::sum));
			this.replicasInFlight.forEach((replica, count) -> replicas.merge(replica.node(),
					service.equals(replica.service()) ? count : 0, Integer::sum));
		}
		return replicas;
	}

	private int load(NodeName node) {
		return this.index.load(node).containers() + this.inFlight.getOrDefault(node, 0);
	}

	/**
	 * A service of a compose project.
	 */
	record Service(String project, String name) {
	}

	/**
	 * The replicas of a service on a node.
	 *
	 * @param service the service, or {@code null} for all other containers
	 */
	private record Replica(NodeName node, @Nullable Service service) {
	}

}
