package com.deblox.dockermod.core.holds;

/**
 * The hold of a change that works on this node. The first call of {@link #close} or
 * {@link #interrupt} ends it, and later calls do nothing. Thread-safe.
 */
public final class Hold implements AutoCloseable {

	private final HoldStore store;

	private final int slot;

	private final ProjectChange change;

	private final long since;

	private HoldRecord.State state = HoldRecord.State.FREE;

	private String trouble = "";

	private boolean isOver;

	Hold(HoldStore store, int slot, ProjectChange change, long since) {
		this.store = store;
		this.slot = slot;
		this.change = change;
		this.since = since;
	}

	int slot() {
		return this.slot;
	}

	ProjectChange change() {
		return this.change;
	}

	long since() {
		return this.since;
	}

	synchronized void enter(HoldRecord.State state, String trouble) {
		if (!this.isOver && (state != this.state || !trouble.equals(this.trouble))) {
			this.state = state;
			this.trouble = trouble;
			this.store.write(this.slot, this.change, state, this.since, trouble);
		}
	}

	/**
	 * Reports a problem of a change that tries again by itself.
	 * @param isCleaning whether its containers are settled, so that other kinds of
	 * changes may start
	 */
	public void report(String trouble, boolean isCleaning) {
		enter(isCleaning ? HoldRecord.State.CLEANING : HoldRecord.State.RUNNING, trouble);
	}

	/**
	 * Leaves the hold to {@link ChangeRecovery}, because the journal may still exist.
	 * @param trouble what the problem says, or an empty string for no problem yet
	 */
	public void interrupt(String trouble) {
		end(HoldRecord.State.INTERRUPTED, trouble);
	}

	@Override
	public void close() {
		end(HoldRecord.State.FREE, "");
	}

	private synchronized void end(HoldRecord.State state, String trouble) {
		if (!this.isOver) {
			boolean hasFailedAgain = this.state == HoldRecord.State.RECOVERING && state == HoldRecord.State.INTERRUPTED;
			enter(state, trouble);
			this.isOver = true;
			this.store.leave(this.slot, !hasFailedAgain);
		}
	}

}
