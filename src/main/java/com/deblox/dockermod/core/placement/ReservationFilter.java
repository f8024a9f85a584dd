package com.deblox.dockermod.core.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Excludes nodes without enough free memory: all that the node has, without the
 * reservations of its running containers and of the creates in flight. It queries the
 * daemons only for orders with a reservation.
 */
final class ReservationFilter implements PlacementFilter {

	/** The number of containers of one node that are inspected concurrently. */
	private static final int AT_ONCE = 16;

	private final MemoryReservation wanted;

	private final DaemonQueries daemons;

	private final InFlight inFlight;

	private final Map<NodeName, Capacity> capacities = new HashMap<>();

	private final Queue<NodeName> reserved = new ConcurrentLinkedQueue<>();

	ReservationFilter(CreateOrder order, DaemonQueries daemons, InFlight inFlight) {
		this.wanted = MemoryReservation.of(order.request().settings());
		this.daemons = daemons;
		this.inFlight = inFlight;
	}

	@Override
	public String name() {
		return "reservation";
	}

	@Override
	public void prepare(List<Node> nodes) {
		if (this.wanted.isNone()) {
			return;
		}
		Map<NodeName, MemoryReservation> running = runningReservations(nodes);
		for (Node node : nodes) {
			DaemonInfo engine = node.engine();
			MemoryReservation sum = running.get(node.name());
			if (engine != null && sum != null) {
				MemoryReservation total = MemoryReservation.of(engine);
				this.capacities.put(node.name(), new Capacity(total, total.minus(sum)));
			}
		}
	}

	@Override
	public @Nullable String refuse(Node node) {
		if (this.wanted.isNone()) {
			return null;
		}
		Capacity capacity = this.capacities.get(node.name());
		return (capacity != null) ? shortage(node.name(), capacity) : "its free memory is not known: it did not answer";
	}

	@Override
	public @Nullable String reserve(NodeName node) {
		if (this.wanted.isNone()) {
			return null;
		}
		Capacity capacity = this.capacities.get(node);
		if (capacity != null && this.inFlight.reserve(node, this.wanted, capacity.free())) {
			this.reserved.add(node);
			return null;
		}
		String shortage = (capacity != null) ? shortage(node, capacity) : null;
		return (shortage != null) ? shortage : "other orders reserve its free memory";
	}

	@Override
	public void close() {
		for (NodeName node = this.reserved.poll(); node != null; node = this.reserved.poll()) {
			this.inFlight.release(node, this.wanted);
		}
	}

	private @Nullable String shortage(NodeName node, Capacity capacity) {
		String shortage = this.wanted.shortage(capacity.free().minus(this.inFlight.on(node)), capacity.total());
		// the free part would reveal what the containers of others reserve
		return (shortage == null || this.daemons.order().caller().isAdmin()) ? shortage
				: "it has not enough free memory";
	}

	/**
	 * Adds up the reservations of the running containers. A list does not contain them,
	 * so each container is inspected. Nodes that did not answer everything are missing.
	 */
	private Map<NodeName, MemoryReservation> runningReservations(List<Node> nodes) {
		Map<NodeName, MemoryReservation> sums = new HashMap<>();
		Map<NodeName, Deque<String>> remaining = new HashMap<>();
		this.daemons.runningContainers(nodes, null).forEach((node, containers) -> {
			sums.put(node, MemoryReservation.NONE);
			remaining.put(node, new ArrayDeque<>(
					containers.stream().map(ContainerSummary::new).map(ContainerSummary::id).toList()));
		});
		for (List<EngineRequest> next = next(remaining); !next.isEmpty(); next = next(remaining)) {
			for (NodeResponse response : this.daemons.fanOut().askEach(next)) {
				NodeName node = response.node();
				MemoryReservation sum = (node != null) ? sums.get(node) : null;
				MemoryReservation reserved = reservationIn(response);
				if (node != null && sum != null && reserved != null) {
					sums.put(node, sum.plus(reserved));
				}
				else if (node != null) {
					sums.remove(node);
					remaining.remove(node);
				}
			}
		}
		return sums;
	}

	private List<EngineRequest> next(Map<NodeName, Deque<String>> remaining) {
		List<EngineRequest> requests = new ArrayList<>();
		remaining.forEach((node, ids) -> {
			for (int i = 0; i < AT_ONCE && !ids.isEmpty(); i++) {
				requests.add(
						this.daemons.privileged(DockerPath.of("containers", ids.removeFirst(), "json")).withNode(node));
			}
		});
		return requests;
	}

	private static @Nullable MemoryReservation reservationIn(NodeResponse response) {
		JsonNode container = response.json();
		if (container != null) {
			return MemoryReservation.of(new ContainerDetails(container).settings());
		}
		// the container was removed since it was listed
		return (response.status() == 404) ? MemoryReservation.NONE : null;
	}

	/** The size of a node, and the part that its running containers leave free. */
	private record Capacity(MemoryReservation total, MemoryReservation free) {
	}

	/**
	 * The reservations of all orders that this node places at the moment: the daemons do
	 * not show their containers yet. Thread-safe.
	 */
	static final class InFlight {

		private final Map<NodeName, MemoryReservation> reserved = new HashMap<>();

		/** Returns an independent copy. */
		synchronized InFlight copy() {
			InFlight copy = new InFlight();
			copy.reserved.putAll(this.reserved);
			return copy;
		}

		synchronized MemoryReservation on(NodeName node) {
			return this.reserved.getOrDefault(node, MemoryReservation.NONE);
		}

		synchronized boolean reserve(NodeName node, MemoryReservation wanted, MemoryReservation free) {
			if (wanted.shortage(free.minus(on(node)), free) != null) {
				return false;
			}
			this.reserved.merge(node, wanted, MemoryReservation::plus);
			return true;
		}

		synchronized void release(NodeName node, MemoryReservation released) {
			MemoryReservation left = on(node).minus(released);
			if (left.isNone()) {
				this.reserved.remove(node);
			}
			else {
				this.reserved.put(node, left);
			}
		}

	}

}
