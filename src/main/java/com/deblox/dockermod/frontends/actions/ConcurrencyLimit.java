package com.deblox.dockermod.frontends.actions;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.shutdown.ShutdownParticipant;

/**
 * Limits the number of concurrent actions. Open-ended actions, which wait for a
 * container, have a limit of their own: they last long and cost little.
 */
final class ConcurrencyLimit implements ShutdownParticipant {

	static final int LIMIT = 512;

	private static final int SHARE = 128;

	private static final String PROBLEM = "This node has too many requests in flight";

	private final PermitPool permits;

	private final PermitPool openEndedPermits;

	private final Set<Thread> waiting = ConcurrentHashMap.newKeySet();

	private volatile boolean stopping;

	ConcurrencyLimit(int limit) {
		this.permits = new PermitPool(null, PROBLEM, limit, SHARE);
		this.openEndedPermits = new PermitPool(null, PROBLEM, limit, SHARE);
	}

	/**
	 * Acquires a permit, without waiting.
	 * @param openEnded whether the action may last as long as the client stays connected
	 * @return the permit; the same thread closes it
	 * @throws EngineException if no permit is left, or the node stops
	 */
	PermitPool.Permit acquire(Caller caller, boolean openEnded) {
		if (this.stopping) {
			throw EngineException.stopping();
		}
		return openEnded ? interruptible(this.openEndedPermits.acquire(caller)) : this.permits.acquire(caller);
	}

	private PermitPool.Permit interruptible(PermitPool.Permit permit) {
		Thread thread = Thread.currentThread();
		this.waiting.add(thread);
		if (this.stopping) {
			thread.interrupt();
		}
		return () -> {
			this.waiting.remove(thread);
			permit.close();
		};
	}

	boolean isStopping() {
		return this.stopping;
	}

	/** Interrupts the open-ended actions: they could delay the shutdown forever. */
	@Override
	public void refuseRequests() {
		this.stopping = true;
		this.waiting.forEach(Thread::interrupt);
	}

}
