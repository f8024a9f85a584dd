package com.deblox.dockermod.base.tasks;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a task at the first call, and does nothing at the next ones.
 */
public final class RunOnce implements Runnable {

	private final Runnable work;

	private final AtomicBoolean done = new AtomicBoolean();

	public RunOnce(Runnable work) {
		this.work = work;
	}

	@Override
	public void run() {
		if (this.done.compareAndSet(false, true)) {
			this.work.run();
		}
	}

}
