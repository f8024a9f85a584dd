package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.features.leases.LeaseAcquirer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one lost node on a thread of its own, and reschedules its containers when their
 * failover is due.
 */
final class NodeFailover {

	private static final Logger logger = LoggerFactory.getLogger(NodeFailover.class);

	private static final Duration INTERVAL = Duration.ofMillis(250);

	private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

	private static final int AT_ONCE = 8;

	private final NodeName lost;

	private final Rescheduler rescheduler;

	private final HostProbes probes;

	private final LeaseAcquirer acquirer;

	private final BooleanSupplier hearsOtherSide;

	private final FailoverPolicy policy;

	private final Semaphore turns = new Semaphore(AT_ONCE);

	/** The lineages that are being rescheduled, or pause after a failure. */
	private final Set<String> underWay = ConcurrentHashMap.newKeySet();

	private final BackgroundTask task = BackgroundTask.of("failover", this::run).every(INTERVAL);

	/**
	 * Probes on a task of its own, because a probe of a silent host takes long, and must
	 * not delay a failover whose lease has expired.
	 */
	private final BackgroundTask probing = BackgroundTask.of("probe", this::probe).every(INTERVAL);

	private volatile FailoverPolicy.Answer answer = FailoverPolicy.Answer.NONE;

	/**
	 * Creates the failover of a node, without starting it.
	 * @param hearsOtherSide whether any lost node answers requests
	 */
	NodeFailover(NodeName lost, Rescheduler rescheduler, HostProbes probes, LeaseAcquirer acquirer,
			BooleanSupplier hearsOtherSide) {
		this.lost = lost;
		this.rescheduler = rescheduler;
		this.probes = probes;
		this.acquirer = acquirer;
		this.hearsOtherSide = hearsOtherSide;
		this.policy = new FailoverPolicy(lost, now());
	}

	NodeFailover start() {
		this.probing.start();
		this.task.start();
		return this;
	}

	boolean isHeard() {
		return this.answer == FailoverPolicy.Answer.NODE;
	}

	private void probe() {
		this.answer = this.probes.ask(this.lost);
	}

	private void run() {
		FailoverPolicy.Side side = side();
		// while this node is cut off, count the lost node as answering, so that each wait
		// starts anew when the link is back
		this.policy.note((side == FailoverPolicy.Side.APART) ? FailoverPolicy.Answer.NODE : this.answer, now());
		List<CopyRecord> stranded = this.rescheduler.copies()
			.living()
			.filter((copy) -> copy.runs() && copy.host().equals(this.lost) && !isOnTrial(copy))
			.toList();
		Map<List<String>, Leased> leases = new HashMap<>();
		for (List<CopyRecord> group : FailoverGroups.of(stranded)) {
			if (group.stream().map(CopyRecord::lineage).noneMatch(this.underWay::contains)) {
				Map<String, Rescheduler.Order> due = findDue(group, side, leases);
				if (!due.isEmpty()) {
					this.underWay.addAll(due.keySet());
					Thread.ofVirtual().name("reschedule").start(() -> reschedule(group, due));
				}
			}
		}
	}

	/**
	 * Whether a copy comes from an unfinished move. The source of the move decides about
	 * the new copy until it has removed the old one.
	 */
	private boolean isOnTrial(CopyRecord copy) {
		String previous = copy.label().previous();
		CopyRecord source = (previous != null) ? this.rescheduler.copies().current(previous) : null;
		return source != null && !source.isEnded() && this.probes.nodes().member(source.host()) != null;
	}

	private FailoverPolicy.Side side() {
		if (!this.probes.hasLink()) {
			return FailoverPolicy.Side.APART;
		}
		if (!this.probes.isMinority(this.rescheduler.copies().all())) {
			return FailoverPolicy.Side.MAJORITY;
		}
		return this.hearsOtherSide.getAsBoolean() ? FailoverPolicy.Side.APART : FailoverPolicy.Side.MINORITY;
	}

	/**
	 * Returns the orders for the containers of a group whose failover is due. If the
	 * group has an {@code on-node-failure} container, the lease decides for all, so that
	 * they stay together. If the witnesses do not answer, only that container waits for
	 * them.
	 * @param leases the answers so far, by witnesses
	 */
	private Map<String, Rescheduler.Order> findDue(List<CopyRecord> group, FailoverPolicy.Side side,
			Map<List<String>, Leased> leases) {
		FailoverPolicy.Loss loss = this.probes.loss(this.lost);
		int moves = group.stream()
			.mapToInt((copy) -> FailoverPolicy.recentMoves(copy.relocations(), this.rescheduler.copies().now()))
			.max()
			.orElse(0);
		Leased leased = group.stream()
			.filter((copy) -> copy.label().needsLease())
			.map((copy) -> leases.computeIfAbsent(copy.label().witnesses(), this::findLease))
			.max(Comparator.naturalOrder())
			.orElse(Leased.UNKNOWN);
		Map<String, Rescheduler.Order> due = new HashMap<>();
		for (CopyRecord copy : group) {
			boolean byLease = copy.label().needsLease() || leased != Leased.UNKNOWN;
			FailoverPolicy.Verdict verdict = this.policy
				.judge(byLease ? ReschedulePolicy.EXCLUSIVE : ReschedulePolicy.AVAILABLE, moves, loss, side, now());
			if (verdict.isDue() && (!byLease || leased == Leased.NO)) {
				due.put(copy.lineage(), new Rescheduler.Order(copy.lineage(), copy.node(), verdict.reason(), false,
						!byLease && side == FailoverPolicy.Side.MINORITY && loss != FailoverPolicy.Loss.UNREGISTERED));
			}
			else {
				this.rescheduler.pending().note(copy, verdict.isDue() ? this.lost + leased.reason : verdict.reason());
			}
		}
		return due;
	}

	/**
	 * Asks the witnesses whether the lost node has a lease. This only avoids useless
	 * takeovers: the new host asks them again before it starts a container.
	 */
	private Leased findLease(List<String> witnesses) {
		try {
			return this.acquirer.holders(witnesses).containsKey(this.lost.value()) ? Leased.YES : Leased.NO;
		}
		catch (EngineException ex) {
			return Leased.UNKNOWN;
		}
	}

	private void reschedule(List<CopyRecord> group, Map<String, Rescheduler.Order> due) {
		boolean isDone = false;
		this.turns.acquireUninterruptibly();
		try {
			isDone = this.rescheduler.run(group, due);
		}
		catch (RuntimeException ex) {
			logger.warn("This node could not find a host for containers of {}, and tries again: {}", this.lost,
					ex.toString());
		}
		finally {
			this.turns.release();
			LockSupport.parkNanos(isDone ? 0 : AFTER_FAILURE.toNanos());
			this.underWay.removeAll(due.keySet());
		}
	}

	private static long now() {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
	}

	void close() {
		this.probing.close();
		this.task.close();
		this.rescheduler.copies()
			.all()
			.stream()
			.filter((copy) -> copy.host().equals(this.lost))
			.forEach((copy) -> this.rescheduler.pending().end(copy.lineage()));
	}

	/**
	 * Whether the lost node has a lease. If the answers for a group differ, the constant
	 * that is declared last counts.
	 */
	private enum Leased {

		NO(""),

		UNKNOWN(" may have a lease, and most witnesses do not answer: start their nodes, or force the restart"),

		YES(" still has a lease");

		private final String reason;

		Leased(String reason) {
			this.reason = reason;
		}

	}

}
