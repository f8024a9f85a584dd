package com.deblox.dockermod.core.events;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;

/**
 * Compares the nodes with their state at the last comparison. For one thread.
 */
final class NodeWatch {

	private final Nodes nodes;

	private final Clock clock;

	private final Map<NodeName, Node> known = new HashMap<>();

	NodeWatch(Nodes nodes, Clock clock) {
		this.nodes = nodes;
		this.clock = clock;
		nodes.allKnown().forEach((node) -> this.known.put(node.name(), node));
	}

	Set<NodeName> known() {
		return Set.copyOf(this.known.keySet());
	}

	List<Change> findChanges() {
		List<Change> changes = new ArrayList<>();
		Set<NodeName> gone = new HashSet<>(this.known.keySet());
		for (Node now : this.nodes.allKnown()) {
			gone.remove(now.name());
			Node before = this.known.put(now.name(), now);
			if (before == null && now.isLost()) {
				// the node was lost before this one started
				continue;
			}
			if (before == null) {
				changes.add(change(now, EventKind.NODE_JOINED));
			}
			else {
				compare(before, now, changes);
			}
		}
		for (NodeName name : gone) {
			// a record can be missing for a moment while its node writes it again
			if (this.nodes.isForgotten(name)) {
				this.known.remove(name);
				changes.add(new Change(name, EventData.of(EventKind.NODE_UNREGISTERED, this.clock.instant())));
			}
		}
		return changes;
	}

	private void compare(Node before, Node now, List<Change> changes) {
		// this node sees itself, so it is not lost
		if (!now.name().equals(this.nodes.self())) {
			if (now.isLost() && !before.isLost()) {
				changes.add(new Change(now.name(),
						EventData.of(now.leaving() ? EventKind.NODE_LEFT : EventKind.NODE_LOST, now.since())));
			}
			if (before.isLost() && !now.isLost()) {
				changes.add(change(now, EventKind.NODE_BACK));
			}
		}
		if (before.registered() != now.registered()) {
			changes.add(change(now, now.registered() ? EventKind.NODE_REGISTERED : EventKind.NODE_UNREGISTERED));
		}
		if (before.draining() != now.draining()) {
			changes.add(change(now, now.draining() ? EventKind.NODE_DRAINING : EventKind.NODE_UNDRAINED));
		}
	}

	private Change change(Node node, EventKind kind) {
		Instant now = this.clock.instant();
		return new Change(node.name(), EventData.of(kind, now));
	}

	/**
	 * A change of a node.
	 */
	record Change(NodeName node, EventData data) {
	}

}
