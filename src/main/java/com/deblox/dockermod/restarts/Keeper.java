package com.deblox.dockermod.restarts;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import com.deblox.dockermod.restarts.LocalCopies.Local;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares one container of this host with the records, and corrects the side that is
 * wrong. The caller has the lock of the lineage.
 */
final class Keeper {

	private static final Logger logger = LoggerFactory.getLogger(Keeper.class);

	/** A host that shuts down can end its containers just before its node. */
	private static final Duration SHUTDOWN = Duration.ofSeconds(2);

	private final LocalCopies local;

	private final Copies copies;

	private final GuardedCopies guarded;

	private final Adoption adoption;

	private final Waits waits;

	/**
	 * The containers that this node has seen running since the daemon's last start, with
	 * the terms in which they ran. If one of them ends in that term, it has ended by
	 * itself.
	 */
	private final Map<String, String> watched = new ConcurrentHashMap<>();

	Keeper(LocalCopies local, GuardedCopies guarded, Adoption adoption, Waits waits) {
		this.local = local;
		this.copies = local.copies();
		this.guarded = guarded;
		this.adoption = adoption;
		this.waits = waits;
	}

	/** The daemon may have stopped its containers, and may come back as another one. */
	void forgetDaemon() {
		this.watched.clear();
		this.local.engine().set("");
	}

	/**
	 * Compares and corrects.
	 * @param isStopped whether a caller has just stopped the container
	 * @return {@code false} if the result is not final
	 */
	boolean keep(String lineage, boolean isStopped) {
		List<Local> found = this.local.of(lineage);
		found.stream().filter((one) -> one.isRunning() && !this.guarded.mayRun(one.mark())).forEach(this.guarded::kill);
		Copy own = this.copies.own(lineage);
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
		return found.stream().anyMatch(Local::isUpdating) || follow(own, found, isStopped);
	}

	/** Records a container that has no record yet, as after a crash of this node. */
	private @Nullable Copy discover(Local container) {
		Mark mark = container.mark();
		Copy current = this.copies.current(mark.lineage());
		Copy ended = this.copies.ownOrEnded(mark.lineage());
		if (current != null && !current.isEnded() && container.hasStatus("created")) {
			// it may lack networks and files
			this.local.remove(container);
			return null;
		}
		if (ended != null && ended.mark().generation() >= mark.generation()) {
			// a tool has removed the container past the cluster, and created it again
			return this.copies.isCurrent(ended) ? this.local.record(container, ended.mark(), state(container)) : ended;
		}
		return this.local.record(container, mark,
				(current != null && current.runs()) ? current.state() : state(container));
	}

	private static Copy.State state(Local container) {
		return container.isRunning() ? Copy.State.RUNNING : Copy.State.STOPPED;
	}

	private void retire(Copy own, List<Local> found) {
		for (Local old : found) {
			logger.info("This host removes its copy of {}, because another host got a newer one", own.name());
			this.local.remove(old);
		}
		this.adoption.settleProject(own);
		end(own);
	}

	private void end(Copy own) {
		this.copies.put(own.with(Copy.State.ENDED));
		this.watched.remove(own.id());
		release(own.lineage());
	}

	private void release(String lineage) {
		this.waits.end(lineage);
		if (this.guarded.lease().holds(lineage) && this.local.of(lineage).isEmpty()) {
			this.guarded.lease().release(lineage);
		}
	}

	private boolean follow(Copy own, List<Local> found, boolean isStopped) {
		// an update gives the name to a new container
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
		if (container.isRunning() || !own.runs() || isStopped || container.isMoving()) {
			if (container.isRunning()) {
				watch(container);
			}
			this.local.update(own, container, state(container));
			this.waits.end(own.lineage());
			return !container.isRunning() || this.guarded.mayRun(container.mark());
		}
		return termOf(container).equals(this.watched.get(container.id())) ? noteEnd(own, container)
				: start(own, container);
	}

	/** A container that is gone with the daemon's disk was not removed by anybody. */
	private void replace(Copy own) {
		if (!own.id().isEmpty() && own.mark().engine().equals(this.local.readEngineId())) {
			end(own);
		}
		else if (own.runs()) {
			this.adoption.adopt(own, own.node() + " had lost it", false);
			this.waits.end(own.lineage());
		}
		else {
			this.copies.put(own.withoutContainer());
			release(own.lineage());
		}
	}

	private boolean noteEnd(Copy own, Local container) {
		Instant end = OffsetDateTime.parse(container.json().path("State").path("FinishedAt").asString("")).toInstant();
		if (Math.abs(this.copies.now() - end.toEpochMilli()) < SHUTDOWN.toMillis()) {
			return false;
		}
		this.local.update(own, container, Copy.State.STOPPED);
		return true;
	}

	private boolean start(Copy own, Local container) {
		this.guarded.win(container.mark(), false);
		logger.info("{} should run, so this node starts it again", own.name());
		watch(container);
		try {
			this.local.containers().start(container.id());
			this.guarded.verify(container);
		}
		catch (RuntimeException ex) {
			this.watched.remove(container.id());
			throw ex;
		}
		this.waits.end(own.lineage());
		return true;
	}

	private void watch(Local container) {
		if (this.guarded.mayRun(container.mark())) {
			this.watched.put(container.id(), termOf(container));
		}
	}

	private String termOf(Local container) {
		return container.mark().needsLease() ? String.valueOf(this.guarded.lease().openTerm()) : "";
	}

}
