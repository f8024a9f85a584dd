package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import com.deblox.dockermod.features.failover.LocalCopies.Local;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles one container of this host with its copy records, and corrects whichever
 * side is wrong. The caller holds the lock of the lineage.
 */
final class CopyReconciler {

	private static final Logger logger = LoggerFactory.getLogger(CopyReconciler.class);

	/**
	 * The wait before an exit counts, because a host that shuts down can stop its
	 * containers just before its node.
	 */
	private static final Duration SHUTDOWN = Duration.ofSeconds(2);

	private final LocalCopies local;

	private final CopyRecords copies;

	private final GuardedCopies guarded;

	private final Takeover takeover;

	private final PendingReasons pending;

	private final LostContainers lost;

	/**
	 * The containers that this node has seen running since the daemon's last start, with
	 * the lease terms in which they ran. If one of them stops within that term, it has
	 * exited by itself.
	 */
	private final Map<String, String> watched = new ConcurrentHashMap<>();

	/**
	 * The containers that a client has stopped or removed since they were last
	 * reconciled.
	 */
	private final Set<String> stopped = ConcurrentHashMap.newKeySet();

	/**
	 * The containers that should run, but fail to start or wait for another one. If a
	 * prune removes one, it is created again.
	 */
	private final Set<String> waiting = ConcurrentHashMap.newKeySet();

	/** The start time of this process. */
	private final long began;

	CopyReconciler(LocalCopies local, GuardedCopies guarded, Takeover takeover, PendingReasons pending,
			LostContainers lost) {
		this.local = local;
		this.copies = local.copies();
		this.guarded = guarded;
		this.takeover = takeover;
		this.pending = pending;
		this.lost = lost;
		this.began = this.copies.now();
	}

	/**
	 * Drops what is known about the daemon, which may have stopped its containers and may
	 * come back with another id.
	 */
	void forgetDaemon() {
		this.watched.clear();
		this.local.engine().set("");
	}

	void stoppedByCaller(String id) {
		if (this.copies.findOwn(id) != null) {
			this.stopped.add(id);
		}
	}

	/**
	 * Takes over a container, and watches it at once, because it can exit before it is
	 * next reconciled.
	 */
	CopyRecord takeOver(CopyRecord old, Rescheduler.Order order) {
		String before = this.guarded.lease().openTerm();
		Takeover.Result result = this.takeover.takeOver(old, order);
		CopyRecord copy = result.copy();
		if (result.isStarted()) {
			// use the term from before the start: if it has ended since, the guard may
			// have killed the container
			this.watched.put(copy.id(), copy.label().needsLease() ? Objects.requireNonNullElse(before, "") : "");
		}
		else {
			this.waiting.add(copy.id());
		}
		this.pending.end(old.lineage());
		return copy;
	}

	/**
	 * Reconciles the containers of a lineage with its records.
	 * @return {@code false} if the lineage must be reconciled again
	 */
	boolean reconcile(String lineage) {
		String term = this.guarded.lease().openTerm();
		List<Local> found = this.local.of(lineage);
		prevail(lineage, !found.isEmpty());
		List<Local> forbidden = found.stream()
			.filter((one) -> one.isRunning() && !this.guarded.mayRun(one.label()))
			.toList();
		forbidden.forEach(this.guarded::kill);
		if (!forbidden.isEmpty() || !Objects.equals(term, this.guarded.lease().openTerm())) {
			// a kill or a new term has changed the containers, so read them again
			return false;
		}
		CopyRecord own = this.copies.own(lineage);
		if (own == null) {
			own = found.stream().filter((one) -> !one.isUpdating()).findFirst().map(this::discover).orElse(null);
		}
		if (own == null) {
			release(lineage);
			return true;
		}
		if (!this.copies.isCurrent(own)) {
			retire(own, found);
			return true;
		}
		return found.stream().anyMatch(Local::isUpdating) || follow(own, found, term);
	}

	/**
	 * Makes this host's copy the current one again if a minority has replaced it while
	 * this node was running, because clients have used this copy while the minority was
	 * cut off. This copy also wins against a record with this daemon's id and another
	 * node name, which comes from a clone or from this host under a former name.
	 */
	private void prevail(String lineage, boolean hasContainer) {
		CopyRecord own = this.copies.ownOrEnded(lineage);
		CopyRecord current = this.copies.current(lineage);
		if (own == null || current == null || current.host().equals(own.host())) {
			return;
		}
		boolean isOfMinority = current.label().minority() && !current.isEnded() && current.born() > this.began
				&& current.label().generation() == own.label().generation() + 1;
		if (isOfMinority || (hasContainer && !current.isForgotten() && this.local.isOfThisEngine(current))) {
			this.copies.put(own.with(own.label().after(current.label())));
		}
	}

	/** Records a container that has no record yet, as after a crash of this node. */
	private @Nullable CopyRecord discover(Local container) {
		FailoverLabel label = container.label();
		CopyRecord current = this.copies.current(label.lineage());
		CopyRecord ended = this.copies.ownOrEnded(label.lineage());
		if (current != null && !current.isEnded() && container.hasStatus("created")) {
			// remove a container whose create was interrupted, because it may lack
			// networks and files
			this.local.remove(container);
			return null;
		}
		if (ended != null && ended.label().generation() >= label.generation()) {
			// a tool has removed the container directly at the daemon, and created it
			// again
			return this.copies.isCurrent(ended) ? this.local.record(container, ended.label(), state(container)) : ended;
		}
		return this.local.record(container, label,
				(current != null && current.runs()) ? current.state() : state(container));
	}

	private static CopyRecord.State state(Local container) {
		return container.isRunning() ? CopyRecord.State.RUNNING : CopyRecord.State.STOPPED;
	}

	private void retire(CopyRecord own, List<Local> found) {
		for (Local old : found) {
			logger.info("This host removes its copy of {}, because another host got a newer one", own.name());
			this.local.remove(old);
		}
		this.takeover.settleProject(own);
		end(own);
	}

	private void end(CopyRecord own) {
		this.copies.put(own.with(CopyRecord.State.ENDED));
		forget(own);
		release(own.lineage());
	}

	private void release(String lineage) {
		this.pending.end(lineage);
		if (this.guarded.lease().holds(lineage) && this.local.of(lineage).isEmpty()) {
			this.guarded.lease().release(lineage);
		}
	}

	private boolean follow(CopyRecord own, List<Local> found, @Nullable String openTerm) {
		// also search by name, because an update gives the name to a new container
		Local container = Stream
			.concat(found.stream().filter((one) -> one.id().equals(own.id())),
					found.stream().filter((one) -> one.name().equals(own.name())))
			.findFirst()
			.orElse(null);
		if (container == null) {
			replace(own);
			return true;
		}
		if (container.hasStatus("removing")) {
			return false;
		}
		String term = container.label().needsLease() ? openTerm : "";
		if (container.hasStatus("restarting")) {
			// look again later, because the guard may have killed the container, and may
			// refuse Docker's restart
			this.copies.put(own.with(CopyRecord.State.RUNNING));
			return false;
		}
		if (container.isRunning() || !own.runs() || this.stopped.contains(container.id()) || container.isMoving()) {
			this.local.update(own, container, state(container));
			forget(own);
			if (container.isRunning() && term != null) {
				this.watched.put(container.id(), term);
			}
			return true;
		}
		boolean hasEnded = term != null && term.equals(this.watched.get(container.id()))
				&& container.details().error().isEmpty();
		return hasEnded ? noteEnd(own, container) : start(own, container);
	}

	/**
	 * Handles a record whose container is missing. A container that should run is created
	 * again if it vanished in a prune, with the daemon's disk, or because the host was
	 * restored from an older snapshot. Otherwise, it counts as removed on purpose.
	 */
	private void replace(CopyRecord own) {
		boolean isLost = own.id().isEmpty() || this.waiting.contains(own.id())
				|| !own.label().engine().equals(this.local.readEngineId());
		boolean shouldRun = own.runs() && !this.stopped.contains(own.id());
		if (shouldRun && !isLost && !this.watched.containsKey(own.id()) && !this.local.hasSeenRemoval(own.id())) {
			isLost = this.copies.isNewerThanDisk(own);
			this.lost.report(own.name(), isLost);
		}
		if (shouldRun && isLost) {
			this.copies.put(own.withoutContainer());
			forget(own);
			takeOver(own, new Rescheduler.Order(own.lineage(), own.node(), own.node() + " had lost it", false, false));
		}
		else {
			end(own);
		}
	}

	private void forget(CopyRecord own) {
		this.watched.remove(own.id());
		this.stopped.remove(own.id());
		this.waiting.remove(own.id());
		this.pending.end(own.lineage());
	}

	private boolean noteEnd(CopyRecord own, Local container) {
		Instant end = OffsetDateTime.parse(container.details().finishedAt()).toInstant();
		if (Math.abs(this.copies.now() - end.toEpochMilli()) < SHUTDOWN.toMillis()) {
			return false;
		}
		this.local.update(own, container, CopyRecord.State.STOPPED);
		return true;
	}

	private boolean start(CopyRecord own, Local container) {
		this.waiting.add(container.id());
		if (container.hasStatus("created") && this.copies.now() - own.born() < StartConditions.PATIENCE.toMillis()) {
			String wait = this.takeover.conditions().findWait(own, container.details());
			if (wait != null) {
				this.pending.note(own, wait);
				return false;
			}
		}
		this.guarded.acquire(container.label(), false);
		String term = container.label().needsLease() ? String.valueOf(this.guarded.lease().openTerm()) : "";
		this.local.client().start(container.id());
		this.guarded.verify(container);
		logger.info("{} should run, so this node has started it", own.name());
		forget(own);
		this.watched.put(container.id(), term);
		return true;
	}

}
