package com.deblox.dockermod.base.capacity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.RunOnce;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much of something runs at the same time, so that nobody starves another.
 * Each person has a share, whichever owner or group they act for. A quarter of the pool
 * is a reserve that only administrators get, and they have no share. Thread-safe.
 */
public final class PermitPool {

	private final @Nullable NodeName node;

	private final String problem;

	private final int size;

	private final int share;

	private final Semaphore ofAll;

	private final Semaphore ofUsers;

	/** There are at most as many names as tokens. */
	private final Map<String, Semaphore> ofPerson = new ConcurrentHashMap<>();

	/**
	 * Creates a pool.
	 * @param node the node that a refusal names, or {@code null} for none
	 * @param problem the start of a refusal, such as "This host receives too many
	 * uploads"
	 * @param size the number of permits, with the reserve
	 * @param share the most permits of one person. It is lowered to half of what all
	 * users have, if a setting has made the pool that small
	 */
	public PermitPool(@Nullable NodeName node, String problem, int size, int share) {
		int ofUsers = Math.max(1, size - Math.ceilDiv(size, 4));
		this.node = node;
		this.problem = problem;
		this.size = size;
		this.share = Math.clamp(ofUsers / 2, 1, share);
		this.ofAll = new Semaphore(size, true);
		this.ofUsers = new Semaphore(ofUsers, true);
	}

	/**
	 * Takes a permit without waiting.
	 * @throws EngineException {@code BUSY} if none is free for the caller
	 */
	public Permit acquire(Caller caller) {
		return acquire(caller, 1, Duration.ZERO);
	}

	/**
	 * Waits for a permit.
	 * @throws EngineException {@code BUSY} if none is free for the caller in time
	 */
	public Permit acquire(Caller caller, Duration patience) {
		return acquire(caller, 1, patience);
	}

	/**
	 * Waits for several permits, and takes all or none. The narrowest limit comes first,
	 * so a person who waits for their own share holds up nobody else.
	 * @throws EngineException {@code BUSY} if they are not free for the caller in time
	 */
	public Permit acquire(Caller caller, int count, Duration patience) {
		Deadline end = Deadline.in(patience);
		List<Semaphore> limits = caller.isAdmin() ? List.of(this.ofAll)
				: List.of(this.ofPerson.computeIfAbsent(caller.account(), (name) -> new Semaphore(this.share, true)),
						this.ofUsers, this.ofAll);
		List<Semaphore> taken = new ArrayList<>();
		Runnable release = new RunOnce(() -> taken.reversed().forEach((limit) -> limit.release(count)));
		for (Semaphore limit : limits) {
			if (!tryAcquire(limit, count, end)) {
				release.run();
				boolean isShare = taken.isEmpty() && !caller.isAdmin();
				throw new EngineException(ErrorCode.BUSY, this.node, this.problem + (isShare
						? ": one person may have " + this.share + " at once, so wait until one of yours has ended"
						: ": try again later"));
			}
			taken.add(limit);
		}
		return release::run;
	}

	private static boolean tryAcquire(Semaphore limit, int count, Deadline end) {
		if (end.isExpired()) {
			return limit.tryAcquire(count);
		}
		try {
			return limit.tryAcquire(count, end.remaining().toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	/** Returns the number of permits that are taken. */
	public int used() {
		return this.size - this.ofAll.availablePermits();
	}

	/**
	 * What a caller has taken from a pool. Any thread may close it, also more than once.
	 */
	@FunctionalInterface
	public interface Permit extends AutoCloseable {

		@Override
		void close();

	}

}
