package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.shutdown.ShutdownParticipant;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.IdentityGuard;

/**
 * Decides when the {@link CopyReconciler} runs for a container: after its events, after a
 * change of its records, and after each interruption of the daemon's events or of the
 * lease.
 */
final class ReconcileTrigger implements EventListener, ShutdownParticipant, AutoCloseable {

	private static final Duration AGAIN = Duration.ofMillis(500);

	/**
	 * The pause after a failure. It is longer, because a start can keep failing, as when
	 * a port is taken.
	 */
	private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

	private static final Duration PATIENCE = Duration.ofSeconds(3);

	private static final Duration FIRST_LOOK = Duration.ofSeconds(10);

	private static final Set<String> CHANGES = Set.of("create", "start", "die", "destroy", "rename", "update");

	private static final int AT_ONCE = 8;

	private final CopyReconciler reconciler;

	private final LocalCopies local;

	private final GuardedCopies guarded;

	private final LineageLocks locks;

	private final PendingReasons pending;

	private final IdentityGuard identity;

	private final BackgroundTask task = BackgroundTask.untilFinished("copy-reconciler", AGAIN, this::run);

	private final Semaphore turns = new Semaphore(AT_ONCE);

	/** When each lineage is next reconciled. */
	private final Map<String, Deadline> due = new ConcurrentHashMap<>();

	private final Set<String> underWay = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean isAllDue = new AtomicBoolean(true);

	private final AtomicBoolean isLeaseChanged = new AtomicBoolean();

	private volatile boolean isStopping;

	ReconcileTrigger(CopyReconciler reconciler, LocalCopies local, GuardedCopies guarded, LineageLocks locks,
			PendingReasons pending, IdentityGuard identity) {
		this.reconciler = reconciler;
		this.local = local;
		this.guarded = guarded;
		this.locks = locks;
		this.pending = pending;
		this.identity = identity;
	}

	/**
	 * Removes the copies that other hosts have replaced, before this node serves anybody.
	 */
	void start() {
		CopyRecords copies = this.local.copies();
		this.guarded.lease().addListener(() -> {
			this.isLeaseChanged.set(true);
			this.task.wake();
		});
		copies.addListener((key, before, now) -> {
			// a new record of this host counts, too, because other nodes send it its own
			// records after a new installation
			if (now != null && !(now.isEnded() && copies.own(now.lineage()) == null)
					&& copies.ownOrEnded(now.lineage()) != null
					&& (before == null || !now.host().equals(this.local.self()))) {
				reconcileSoon(now.lineage(), Duration.ZERO);
			}
		});
		this.identity.onServingAgain(this::lookAtAll);
		this.task.start();
		Deadline deadline = Deadline.in(FIRST_LOOK);
		while (!deadline.isExpired() && this.identity.isServing()
				&& copies.ownLineages()
					.stream()
					.map(copies::own)
					.anyMatch((own) -> own != null && !copies.isCurrent(own))) {
			LockSupport.parkNanos(AGAIN.dividedBy(10).toNanos());
		}
	}

	/**
	 * Reconciles a container after a request, so that the records are right when the
	 * client gets the response.
	 */
	void reconcileNow(String lineage) {
		reconcile(lineage, PATIENCE);
	}

	private void reconcileSoon(String lineage, Duration delay) {
		this.due.merge(lineage, Deadline.in(delay), (one, other) -> one.isExpired() ? one : other);
		this.task.wake();
	}

	private void lookAtAll() {
		this.isAllDue.set(true);
		this.task.wake();
	}

	private boolean run() {
		if (this.isStopping) {
			return true;
		}
		if (this.isLeaseChanged.getAndSet(false) && this.guarded.lease().openTerm() == null) {
			this.isAllDue.set(true);
		}
		if (this.isAllDue.getAndSet(false)) {
			try {
				Stream
					.concat(this.local.list().stream().map((row) -> row.label(Labels.LINEAGE)),
							this.local.copies().ownLineages().stream())
					.filter(FailoverLabel::isLineage)
					.forEach((lineage) -> this.due.put(lineage, Deadline.in(Duration.ZERO)));
			}
			catch (RuntimeException ex) {
				// try again only if this host has records; otherwise, the next
				// subscription to the events triggers the search
				this.isAllDue.compareAndSet(false, !this.local.copies().ownLineages().isEmpty());
				throw ex;
			}
		}
		this.due.forEach((lineage, time) -> {
			if (time.isExpired() && this.underWay.add(lineage)) {
				this.due.remove(lineage);
				Thread.ofVirtual().name("copy-reconciler").start(() -> takeTurn(lineage));
			}
		});
		return this.due.isEmpty();
	}

	private void takeTurn(String lineage) {
		this.turns.acquireUninterruptibly();
		try {
			reconcile(lineage, Duration.ZERO);
		}
		finally {
			this.turns.release();
			this.underWay.remove(lineage);
			this.task.wake();
		}
	}

	private void reconcile(String lineage, Duration patience) {
		try (LineageLocks.Lock lock = this.locks.tryLock(lineage, patience)) {
			if (!this.identity.verify()) {
				// another host has this node's name, so the records are not this host's
				return;
			}
			if (lock == null || (!(this.isStopping && patience.isZero()) && !this.reconciler.reconcile(lineage))) {
				reconcileSoon(lineage, AGAIN);
			}
		}
		catch (RuntimeException ex) {
			CopyRecord own = this.local.copies().own(lineage);
			if (own != null && own.runs() && !this.isStopping) {
				this.pending.note(own, String.valueOf(ex.getMessage()));
			}
			// jitter, so that two hosts that want one container do not always collide
			reconcileSoon(lineage,
					AFTER_FAILURE.minusMillis(ThreadLocalRandom.current().nextLong(AFTER_FAILURE.toMillis() / 2)));
		}
	}

	@Override
	public void subscribed() {
		lookAtAll();
	}

	@Override
	public void missed() {
		lookAtAll();
	}

	@Override
	public void event(DaemonEvent event) {
		String lineage = null;
		if (event.type().equals("container") && CHANGES.contains(event.action())) {
			lineage = event.attributes().get(Labels.LINEAGE);
		}
		else if (event.type().equals("network")) {
			CopyRecord copy = this.local.copies().findOwn(event.attributes().getOrDefault("container", ""));
			lineage = (copy != null) ? copy.lineage() : null;
		}
		if (lineage != null && FailoverLabel.isLineage(lineage)) {
			reconcileSoon(lineage, Duration.ZERO);
		}
	}

	@Override
	public void broken(String reason) {
		this.reconciler.forgetDaemon();
	}

	/**
	 * Stops reconciling in the background, because the host may be shutting down, and its
	 * containers must not be recorded as stopped.
	 */
	@Override
	public void refuseRequests() {
		this.isStopping = true;
	}

	@Override
	public void close() {
		this.isStopping = true;
		this.task.close();
	}

}
