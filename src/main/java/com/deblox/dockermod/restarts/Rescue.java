package com.deblox.dockermod.restarts;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.leases.Claims;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one lost node on a thread of its own, and dispatches its containers when their
 * time has come.
 */
final class Rescue {

	private static final Logger logger = LoggerFactory.getLogger(Rescue.class);

	private static final Duration INTERVAL = Duration.ofMillis(250);

	private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

	private static final int AT_ONCE = 8;

	private final NodeName lost;

	private final Dispatch dispatch;

	private final Probes probes;

	private final Claims claims;

	private final BooleanSupplier hearsOtherSide;

	private final Absence absence;

	private final Semaphore turns = new Semaphore(AT_ONCE);

	/** The lineages that are on their way, or pause after a failure. */
	private final Set<String> underWay = ConcurrentHashMap.newKeySet();

	private final Chore chore = new Chore("rescue", INTERVAL, this::run);

	/** A probe of a silent host takes long, and a lease must not wait for it. */
	private final Chore probing = new Chore("probe", INTERVAL, this::probe);

	private volatile Absence.Answer answer = Absence.Answer.NONE;

	/**
	 * Creates the rescue.
	 * @param hearsOtherSide whether any lost node answers requests
	 */
	Rescue(NodeName lost, Dispatch dispatch, Probes probes, Claims claims, BooleanSupplier hearsOtherSide) {
		this.lost = lost;
		this.dispatch = dispatch;
		this.probes = probes;
		this.claims = claims;
		this.hearsOtherSide = hearsOtherSide;
		this.absence = new Absence(lost, now());
	}

	Rescue start() {
		this.probing.start();
		this.chore.start();
		return this;
	}

	boolean isHeard() {
		return this.answer == Absence.Answer.NODE;
	}

	private boolean probe() {
		this.answer = this.probes.ask(this.lost);
		return false;
	}

	private boolean run() {
		Absence.Side side = side();
		// a link that comes back begins each wait anew
		this.absence.note((side == Absence.Side.APART) ? Absence.Answer.NODE : this.answer, now());
		List<Copy> stranded = this.dispatch.copies()
			.living()
			.filter((copy) -> copy.runs() && copy.host().equals(this.lost) && !isOnTrial(copy))
			.toList();
		Map<List<String>, Optional<String>> leases = new HashMap<>();
		for (List<Copy> group : Groups.of(stranded)) {
			if (group.stream().map(Copy::lineage).noneMatch(this.underWay::contains)) {
				Map<String, Dispatch.Order> due = findDue(group, side, leases);
				if (!due.isEmpty()) {
					this.underWay.addAll(due.keySet());
					Thread.ofVirtual().name("dispatch").start(() -> dispatch(group, due));
				}
			}
		}
		return false;
	}

	/**
	 * The source of a move decides about the new copy, until it has removed the old one.
	 */
	private boolean isOnTrial(Copy copy) {
		String previous = copy.mark().previous();
		Copy source = (previous != null) ? this.dispatch.copies().current(previous) : null;
		return source != null && !source.isEnded() && this.probes.nodes().member(source.host()) != null;
	}

	private Absence.Side side() {
		if (!this.probes.hasLink()) {
			return Absence.Side.APART;
		}
		if (!this.probes.isMinority(this.dispatch.copies().all())) {
			return Absence.Side.MAJORITY;
		}
		return this.hearsOtherSide.getAsBoolean() ? Absence.Side.APART : Absence.Side.MINORITY;
	}

	/** Asks each set of witnesses once. */
	private Map<String, Dispatch.Order> findDue(List<Copy> group, Absence.Side side,
			Map<List<String>, Optional<String>> leases) {
		Map<String, Dispatch.Order> due = new HashMap<>();
		Absence.Loss loss = this.probes.loss(this.lost);
		for (Copy copy : group) {
			Absence.Verdict verdict = this.absence.judge(copy.mark().policy(),
					Absence.recentMoves(copy.relocations(), this.dispatch.copies().now()), loss, side, now());
			Optional<String> wait = !verdict.isDue() ? Optional.of(verdict.reason()) : copy.mark().needsLease()
					? leases.computeIfAbsent(copy.mark().witnesses(), this::findLease) : Optional.empty();
			wait.ifPresentOrElse((reason) -> this.dispatch.waits().note(copy, reason),
					() -> due.put(copy.lineage(),
							new Dispatch.Order(copy.lineage(), copy.node(), verdict.reason(), false,
									side == Absence.Side.MINORITY && !copy.mark().needsLease()
											&& loss != Absence.Loss.UNREGISTERED)));
		}
		return due;
	}

	/** Only saves attempts: the new host asks the witnesses itself. */
	private Optional<String> findLease(List<String> witnesses) {
		try {
			return this.claims.holders(witnesses).containsKey(this.lost.value())
					? Optional.of(this.lost + " still has a lease, so it may run the container") : Optional.empty();
		}
		catch (EngineException ex) {
			return Optional.of(ex.getMessage());
		}
	}

	private void dispatch(List<Copy> group, Map<String, Dispatch.Order> due) {
		boolean isDone = false;
		this.turns.acquireUninterruptibly();
		try {
			isDone = this.dispatch.run(group, due);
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
		this.chore.close();
	}

}
