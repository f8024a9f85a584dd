package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.peer.Engines;

/**
 * Chooses one host for a group of containers, and orders it to take them over.
 *
 * @param pending gets the reasons of failures
 */
record Rescheduler(CopyRecords copies, FailoverTargets targets, FailoverImages images, Engines engines,
		PendingReasons pending) {

	/** A takeover can include the copy of a large image. */
	private static final Duration TAKEOVER_TIME = Duration.ofMinutes(9);

	private static final int MOST_ATTEMPTS = 3;

	/**
	 * Reschedules some containers of a group. Each one that stays gets a pending reason.
	 * @param group the containers that must be on one host
	 * @param due the orders for those that fail over now, by lineage
	 * @return whether all of these were taken over
	 */
	boolean run(List<CopyRecord> group, Map<String, Order> due) {
		List<FailoverTargets.Reservation> reservations = new ArrayList<>();
		try {
			List<CopyRecord> placeable = new ArrayList<>();
			List<NodeName> common = new ArrayList<>();
			for (CopyRecord copy : group) {
				List<NodeName> nodes = reserve(copy, reservations);
				if (!nodes.isEmpty()) {
					common.addAll(placeable.isEmpty() ? nodes : List.of());
					common.retainAll(nodes);
					placeable.add(copy);
				}
			}
			placeable.removeIf((copy) -> !due.containsKey(copy.lineage()));
			return FailoverGroups.inStartOrder(placeable)
				.stream()
				.filter((copy) -> send(copy, Objects.requireNonNull(due.get(copy.lineage())), choose(copy, common)))
				.count() == due.size();
		}
		finally {
			reservations.forEach(FailoverTargets.Reservation::close);
		}
	}

	private List<NodeName> reserve(CopyRecord copy, List<FailoverTargets.Reservation> reservations) {
		try {
			reservations.add(this.targets.reserve(copy));
			return reservations.getLast().nodes();
		}
		catch (EngineException ex) {
			this.pending.note(copy, ex.getMessage());
			return List.of();
		}
	}

	/**
	 * Returns the hosts to try. A container goes where the others of its group have gone,
	 * and the first of a group prefers a host that has its image.
	 */
	private List<NodeName> choose(CopyRecord copy, List<NodeName> candidates) {
		List<NodeName> followed = this.copies.living()
			.filter((other) -> other.label().relocation() != null
					&& other.label().relocation().from().equals(copy.node()) && FailoverGroups.areTied(copy, other)
					&& candidates.contains(other.host()))
			.max(Comparator.comparingLong(CopyRecord::born))
			.map((other) -> List.of(other.host()))
			.orElse(List.of());
		if (!followed.isEmpty()) {
			return followed;
		}
		List<NodeName> holders = this.images.holders(copy, candidates);
		List<NodeName> nodes = new ArrayList<>(candidates);
		nodes.sort(Comparator.comparing((node) -> !holders.contains(node)));
		// shuffle the other hosts, so that retries reach each of them, because a takeover
		// can fail for reasons that the placement does not know
		Collections.shuffle(nodes.subList(Math.min(1, nodes.size()), nodes.size()));
		return nodes;
	}

	private boolean send(CopyRecord copy, Order order, List<NodeName> nodes) {
		String failure = "No single host can take it and the containers in its network";
		for (NodeName node : nodes.subList(0, Math.min(nodes.size(), MOST_ATTEMPTS))) {
			try {
				send(order, node);
				this.pending.end(copy.lineage());
				return true;
			}
			catch (EngineException ex) {
				failure = node + " cannot take it: " + ex.getMessage();
				if (ex.errorCode().mayHaveHappened()) {
					break;
				}
			}
		}
		this.pending.note(copy, failure);
		return false;
	}

	void send(Order order, NodeName node) {
		try (EngineResponse response = this.engines.of(node)
			.execute(FailoverFilter.request(FailoverFilter.ADOPT, order, TAKEOVER_TIME))) {
			if (response.isError()) {
				throw new EngineException(ErrorCode.CONFLICT, node, NodeResponse.Answered.of(response).errorMessage());
			}
		}
	}

	/**
	 * The request for a {@link Takeover}. Other versions read the names of the
	 * components.
	 *
	 * @param from the node that has its current copy
	 * @param reason the reason, a part of a sentence
	 * @param forced whether an administrator vouches that a lost host is off
	 * @param minority whether fewer than half of the nodes have decided it
	 */
	record Order(String lineage, String from, String reason, boolean forced, boolean minority) {
	}

}
