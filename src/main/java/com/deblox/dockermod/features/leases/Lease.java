package com.deblox.dockermod.features.leases;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lease of this host, and the containers that it may run under it. Each change is in
 * the guard's file before anybody else learns of it. Thread-safe.
 */
public final class Lease {

	private static final Logger logger = LoggerFactory.getLogger(Lease.class);

	private static final Duration GUARD_TIME = Duration.ofSeconds(3);

	private static final Duration POLL = Duration.ofMillis(20);

	private final String self;

	private final Guard guard;

	private final LeaseTransport transport;

	private final long millis;

	/**
	 * The lineages that this host tries to acquire at this moment, once for each attempt.
	 */
	private final List<String> wanted = new ArrayList<>();

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private @Nullable LeaseTerm term;

	private Guard.@Nullable Permit written;

	/** Whether the listeners know that the term is over. */
	private boolean isEndReported;

	/**
	 * Whether this node keeps asking for the long lease of its planned stop, which it
	 * does until most witnesses answer.
	 */
	private boolean isResuming;

	private boolean isStopping;

	Lease(NodeName self, Guard guard, LeaseTransport transport, Duration length) {
		this.self = self.value();
		this.guard = guard;
		this.transport = transport;
		this.millis = length.toMillis();
		Guard.Permit permit = guard.readPermit();
		if (permit != null) {
			this.term = new LeaseTerm(permit);
			this.written = permit;
			this.isResuming = permit.until() > now() + this.millis;
		}
	}

	Guard guard() {
		return this.guard;
	}

	/**
	 * Reads the status of the guard.
	 * @throws EngineException if no guard runs
	 */
	public Guard.Status requireGuard() {
		Guard.Status status = this.guard.status();
		if (status == null) {
			throw refusal(this.self + " cannot run the container, because " + ReschedulePolicy.NO_GUARD);
		}
		return status;
	}

	/**
	 * Adds a listener for the start and the end of each term. It must not block.
	 */
	public void addListener(Runnable listener) {
		this.listeners.add(listener);
	}

	/**
	 * Returns the id of the term in which guarded containers may run now, or {@code null}
	 * if none may run.
	 */
	public synchronized @Nullable String openTerm() {
		LeaseTerm living = living();
		return (living != null && living.isOpen()) ? living.id() : null;
	}

	/**
	 * Whether this host has acquired a container in its current term.
	 */
	public synchronized boolean holds(String lineage) {
		LeaseTerm living = living();
		return living != null && living.holds(lineage);
	}

	/** Returns the term, unless it is over. */
	private @Nullable LeaseTerm living() {
		LeaseTerm term = this.term;
		if (term == null) {
			return null;
		}
		Guard.Status status = this.guard.status();
		if (status != null && !status.isOpen() && status.term().equals(term.id())) {
			term.end();
		}
		if (!term.isOver(now())) {
			return term;
		}
		if (!this.isEndReported) {
			this.isEndReported = true;
			if (term.isOpen() && !term.witnesses().isEmpty()) {
				logger.warn("The lease of this host is over, so its guarded containers stop. Most of the witnesses {} "
						+ "must answer before they start again", new TreeSet<>(term.witnesses()));
			}
			this.listeners.forEach(Runnable::run);
		}
		return null;
	}

	/**
	 * Starts a term, unless one is running. The guard must first have killed the
	 * containers of the last one.
	 * @return the id of the term
	 * @throws EngineException if no guard runs
	 */
	public String begin() {
		return awaitGuard((status) -> {
			LeaseTerm living = living();
			if (living != null) {
				return living.id();
			}
			write();
			if (!this.guard.isClosed()) {
				return null;
			}
			LeaseTerm fresh = new LeaseTerm(HexFormat.of().toHexDigits(new SecureRandom().nextLong()));
			this.term = fresh;
			this.isEndReported = false;
			this.isResuming = false;
			write();
			return fresh.id();
		});
	}

	/**
	 * Lets the guarded containers of this host run. The caller has acquired or removed
	 * each of them in this term.
	 * @param id the term
	 */
	public void open(String id) {
		awaitGuard((status) -> {
			require(id).open();
			write();
			return (status.isOpen() && status.term().equals(id)) ? id : null;
		});
	}

	/** Repeats a step under the lock, until it has a result. */
	private String awaitGuard(Function<Guard.Status, @Nullable String> step) {
		long deadline = now() + GUARD_TIME.toMillis();
		while (true) {
			Guard.Status status = requireGuard();
			synchronized (this) {
				String result = step.apply(status);
				if (result != null) {
					return result;
				}
			}
			if (now() >= deadline) {
				throw refusal("The guard of " + this.self
						+ " does not follow its lease: see 'journalctl -u dockermod-guard'");
			}
			this.guard.clock().sleep(POLL.toMillis());
		}
	}

	private LeaseTerm require(String id) {
		LeaseTerm living = living();
		if (living == null || !living.id().equals(id)) {
			throw refusal("The lease of " + this.self + " has just ended: try again");
		}
		return living;
	}

	/**
	 * Renews the lease at the witnesses of all held containers. Does not wait for them.
	 * @return whether there are any
	 */
	synchronized boolean renew() {
		LeaseTerm living = living();
		if (living == null) {
			write();
			return false;
		}
		this.isResuming &= !living.isConfirmedSince(0);
		return !renew(living.id(), living.witnesses()).isEmpty();
	}

	/** Each result is {@code true} if the witness has confirmed the lease. */
	synchronized List<CompletableFuture<Boolean>> renew(String id, Collection<String> witnesses) {
		LeaseTerm living = require(id);
		long now = now();
		long length = (this.isStopping || this.isResuming) ? LeaseProperties.PLANNED.toMillis() : this.millis;
		Map<String, LeaseRenewal> renewals = new TreeMap<>();
		witnesses.forEach((witness) -> renewals.put(witness, new LeaseRenewal(this.self, this.transport.ownAddress(),
				id, living.send(witness, now, length), now, length)));
		write();
		return renewals.entrySet()
			.stream()
			.map((renewal) -> this.transport.renew(renewal.getKey(), renewal.getValue())
				.thenApply((isConfirmed) -> receive(living, renewal.getKey(), renewal.getValue(), isConfirmed)))
			.toList();
	}

	private synchronized boolean receive(LeaseTerm term, String witness, LeaseRenewal renewal, boolean isConfirmed) {
		term.receive(witness, renewal, isConfirmed, now());
		write();
		return isConfirmed && term.equals(living());
	}

	/** From now on, asks for leases that are long enough for a restart of this node. */
	synchronized boolean prepareStop() {
		this.isStopping = true;
		return renew();
	}

	/** Whether containers depend on a lease that is too short for a planned stop. */
	synchronized boolean isShort() {
		LeaseTerm living = living();
		return living != null && !living.witnesses().isEmpty()
				&& living.until() < now() + LeaseProperties.PLANNED.minus(LeaseTransport.TIMEOUT).toMillis();
	}

	/** Returns the time after which a term that gets no more answers is over. */
	synchronized Duration remaining() {
		LeaseTerm living = living();
		return Duration.ofMillis((living != null && living.until() != 0) ? living.until() - now() : this.millis);
	}

	/**
	 * Returns a time until which a majority of the witnesses name this host as a lease
	 * holder, even if a later renewal shortens the lease.
	 */
	synchronized long promised(String id, List<String> witnesses) {
		return Math.min(require(id).promised(witnesses), now() + this.millis);
	}

	synchronized void want(Set<String> lineages) {
		this.wanted.addAll(lineages);
	}

	synchronized void stopWanting(Set<String> lineages) {
		lineages.forEach(this.wanted::remove);
	}

	/**
	 * Adds containers that no other host has.
	 * @param promised the time until which the witnesses named this host when it started
	 * to ask. After a gap, another host can have overlooked it
	 */
	synchronized void hold(String id, Set<String> lineages, List<String> witnesses, long promised) {
		LeaseTerm living = require(id);
		long now = now();
		if (now >= Math.min(promised, living.promised(witnesses))) {
			throw refusal("The other hosts answered " + this.self + " too late: try again");
		}
		lineages.forEach((lineage) -> living.hold(lineage, witnesses, now));
		write();
		this.listeners.forEach(Runnable::run);
	}

	/** Gives up a container that this host has removed. */
	public synchronized void release(String lineage) {
		if (this.term != null) {
			this.term.release(lineage);
			write();
		}
	}

	/** Tells which of some containers this host may run, or is about to. */
	synchronized Possession has(Set<String> lineages) {
		LeaseTerm living = living();
		return new Possession(
				lineages.stream()
					.filter((lineage) -> living != null && living.holds(lineage))
					.collect(Collectors.toSet()),
				lineages.stream()
					.filter((lineage) -> this.wanted.contains(lineage) || (living == null && mayLinger(lineage)))
					.collect(Collectors.toSet()));
	}

	/** The containers of an expired or unreadable term run until the guard has closed. */
	private boolean mayLinger(String lineage) {
		Guard.Status status = this.guard.status();
		if (this.term == null) {
			return status != null && !status.isClosed();
		}
		return this.term.holds(lineage) && (status == null || !status.isClosed());
	}

	private void write() {
		Guard.Permit permit = (this.term != null) ? this.term.permit() : null;
		if (permit != null && !permit.equals(this.written)) {
			try {
				this.guard.write(permit);
				this.written = permit;
			}
			catch (IOException ex) {
				throw refusal(this.self + " cannot write its lease (" + ex + "): let its user write the folder "
						+ this.guard.folder().resolve("node"));
			}
		}
	}

	private long now() {
		return this.guard.clock().now();
	}

	static EngineException refusal(String message) {
		return new EngineException(ErrorCode.NO_NODE, null, message);
	}

	/**
	 * The answer of a host about some containers. Other versions read the names of the
	 * components.
	 *
	 * @param held the lineages that it may run
	 * @param wanted the lineages that it tries to acquire, or that its guard has yet to
	 * kill
	 */
	record Possession(Set<String> held, Set<String> wanted) {
	}

}
