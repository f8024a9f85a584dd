package com.deblox.dockermod.cluster.membership;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the records of nodes that left the cluster, until somebody unregisters them. Not
 * thread-safe.
 */
final class LostNodes {

	private static final Logger logger = LoggerFactory.getLogger(LostNodes.class);

	private final Nodes nodes;

	private final MirroredMap<NodeRecord> records;

	private final NodePool pool;

	/** The members whose retention is over. */
	private final Set<UUID> unlisted = new HashSet<>();

	LostNodes(Nodes nodes, MirroredMap<NodeRecord> records, NodePool pool) {
		this.nodes = nodes;
		this.records = records;
		this.pool = pool;
	}

	/** Reads the shared records, and restores those that only this node remembers. */
	void readAgain() {
		this.records.reload((node) -> !this.nodes.isForgotten(node));
	}

	/** Writes the time of each loss. The first node that writes it decides for all. */
	void recordLosses() {
		for (NodeRecord node : this.records.values()) {
			if (node.lostSince() == null && this.nodes.isLost(node) && !this.nodes.isForgotten(node)) {
				Instant since = this.nodes.lostSince(node);
				if (this.records.replace(node.name().value(), node, node.lost(since))) {
					log(node, since);
				}
			}
		}
	}

	private static void log(NodeRecord node, Instant since) {
		if (node.leaving()) {
			logger.info("{} was stopped, and left the cluster at {}", node.name(), since);
		}
		else {
			logger.warn("{} is lost since {}", node.name(), since);
		}
	}

	/**
	 * Removes what remains of forgotten nodes, and notifies the listeners when a lost
	 * node drops out of the lists.
	 */
	void checkRetention() {
		this.pool.unforget(this.nodes.self());
		for (NodeRecord node : this.records.values()) {
			boolean isLostForLong = this.nodes.isLostForLong(node);
			if (this.nodes.isForgotten(node) || isRenamed(node) || (isLostForLong && isGoneForGood(node))) {
				this.pool.forget(node);
			}
			else if (isLostForLong && this.unlisted.add(node.member())) {
				logger.warn(
						"{} is lost since {}. This is longer than dockermod.lost-node-retention, so lists of containers no longer "
								+ "miss it. The names of its containers and volumes are free when somebody runs "
								+ "'dockermod nodes unregister {}'",
						node.name(), node.lostSince(), node.name());
				this.nodes.notifyListeners();
			}
		}
	}

	/**
	 * Carries the drained or unregistered state over from the former name of a renamed
	 * node. The node calls this before the others know it, so that it gets no container
	 * meanwhile.
	 */
	void inheritPoolState(NodeRecord own) {
		for (NodeRecord former : this.nodes.records()) {
			if (this.nodes.isLost(former) && isRenameOf(own, former) && own.host().equals(former.host())) {
				this.pool.rename(former.name(), own.name());
			}
		}
	}

	/**
	 * Removes the record of a node that has turned out to be a clone. Its containers
	 * leave the index with it.
	 */
	void withdraw(NodeRecord own) {
		NodeRecord shared = this.records.shared().get(own.name().value());
		if (shared != null && shared.member().equals(own.member())) {
			this.pool.forget(own);
		}
	}

	/**
	 * Whether a node came back with another name: its daemon and its host are the same.
	 * On another host, the daemon can be a clone.
	 */
	private boolean isRenamed(NodeRecord node) {
		return this.nodes.isLost(node)
				&& hasNewName(node, (other) -> node.isRemembered() || other.host().equals(node.host()));
	}

	/**
	 * Whether somebody unregistered a node before it was switched off, or its daemon
	 * belongs to a node with another name now.
	 */
	private boolean isGoneForGood(NodeRecord node) {
		Node known = this.nodes.find(node.name());
		return (known != null && !known.registered()) || hasNewName(node, (other) -> true);
	}

	/**
	 * Whether a node with another name has the daemon. A record with the same name is the
	 * node itself, which returned after this record was read.
	 */
	private boolean hasNewName(NodeRecord node, Predicate<NodeRecord> condition) {
		return this.records.values()
			.stream()
			.anyMatch((other) -> isRenameOf(other, node) && !this.nodes.isLost(other) && condition.test(other));
	}

	private static boolean isRenameOf(NodeRecord node, NodeRecord former) {
		String engine = former.engineId();
		return engine != null && engine.equals(node.engineId()) && !node.name().equals(former.name());
	}

}
