package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.events.Relocation;
import com.deblox.dockermod.features.leases.LeaseProperties;

/**
 * Decides from the probes of a lost node when its containers fail over. Times are
 * milliseconds of any clock. Not thread-safe.
 */
final class FailoverPolicy {

	/**
	 * The wait for a host that does not answer at all. Added to the time after which a
	 * node counts as lost, it outlasts a flapping link.
	 */
	static final Duration SILENT = Duration.ofSeconds(6);

	/**
	 * The wait if the containers probably still run, or if this node is on the minority
	 * side of a split.
	 */
	static final Duration DOUBTFUL = Duration.ofSeconds(60);

	/**
	 * The base delay after repeated failovers, because the container itself may be what
	 * makes its hosts fail.
	 */
	private static final Duration BACKOFF = Duration.ofSeconds(30);

	private static final Duration RECENT = Duration.ofMinutes(10);

	private static final int FREE_MOVES = 3;

	private final String node;

	private final long began;

	private Answer answer = Answer.NODE;

	private long since;

	FailoverPolicy(NodeName node, long now) {
		this.node = node.value();
		this.began = now;
		this.since = now;
	}

	/** Records the result of a probe. A different result restarts the wait. */
	void note(Answer answer, long now) {
		if (answer != this.answer) {
			this.answer = answer;
			this.since = now;
		}
	}

	/**
	 * Decides whether a container fails over now. With {@code on-node-failure}, the lease
	 * must also have expired.
	 * @param recentMoves the result of {@link #recentMoves}
	 */
	Verdict judge(ReschedulePolicy policy, int recentMoves, Loss loss, Side side, long now) {
		if (loss == Loss.UNREGISTERED) {
			return new Verdict(true, this.node + " was unregistered");
		}
		Duration backoff = BACKOFF.multipliedBy(1L << Math.max(recentMoves - FREE_MOVES, 0));
		if (recentMoves >= FREE_MOVES && now - this.began < backoff.toMillis()) {
			return new Verdict(false, "It has moved " + recentMoves + " times in ten minutes, so it waits "
					+ backoff.toSeconds() + " s for " + this.node);
		}
		if (loss != Loss.SUDDEN && now - this.began < LeaseProperties.PLANNED.toMillis()) {
			return new Verdict(false, this.node + " has " + LeaseProperties.PLANNED.toSeconds() + " s to start again");
		}
		if (policy == ReschedulePolicy.EXCLUSIVE) {
			return new Verdict(true, this.node + " was lost, and its lease was over");
		}
		return judgeAnswers(side, now - this.since);
	}

	private Verdict judgeAnswers(Side side, long lasted) {
		if (side == Side.APART) {
			return new Verdict(false, "This node is cut off from the others, which decide about " + this.node);
		}
		if (this.answer == Answer.NODE) {
			return new Verdict(false, this.node + " is no member of the cluster, but its node answers");
		}
		Duration patience = (this.answer == Answer.HOST || side == Side.MINORITY) ? DOUBTFUL : SILENT;
		if (lasted < patience.toMillis()) {
			return new Verdict(false, this.node + " has " + patience.toSeconds() + " s to come back");
		}
		return new Verdict(true,
				(this.answer == Answer.HOST)
						? "the node of " + this.node + " did not answer for " + DOUBTFUL.toSeconds() + " s"
						: this.node + " was lost");
	}

	/** Counts the unplanned relocations of the last ten minutes. */
	static int recentMoves(List<Relocation> relocations, long millisSince1970) {
		return (int) relocations.stream()
			.filter((move) -> !move.planned() && move.time() > millisSince1970 - RECENT.toMillis())
			.count();
	}

	/** What answers a probe: the node, only its host, or nothing. */
	enum Answer {

		/** The node serves requests, so the cluster is split, or about to merge. */
		NODE,

		/** The kernel accepts or refuses connections. */
		HOST,

		NONE

	}

	/** The ways in which a node can be lost. */
	enum Loss {

		SUDDEN,

		/** It was stopped, or all nodes have restarted and it is still missing. */
		PLANNED,

		/** An administrator has unregistered it. */
		UNREGISTERED

	}

	/** Where this node stands in a cluster that may be split. */
	enum Side {

		/** At least half of the nodes are here. */
		MAJORITY,

		MINORITY,

		/** A minority whose own link is down, or that hears a node of the other side. */
		APART

	}

	/**
	 * The decision about one container.
	 *
	 * @param isDue whether the container fails over now
	 * @param reason why it fails over, as part of a sentence; or why it waits
	 */
	record Verdict(boolean isDue, String reason) {
	}

}
