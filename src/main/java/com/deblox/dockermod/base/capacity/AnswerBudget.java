package com.deblox.dockermod.base.capacity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of the answers that a node holds for its clients: from the arrival of
 * the first part until the client has read the last byte. A request may wait for memory
 * before it uses it. Bytes that have arrived already are refused at once, since they
 * would stay in memory during the wait. Thread-safe.
 */
public final class AnswerBudget {

	/** An answer up to this size counts for nothing, in bytes. */
	public static final int SMALL = 64 * 1024;

	/** All front ends share one budget, as they share the heap. */
	public static final AnswerBudget OF_HEAP = new AnswerBudget(Duration.ofSeconds(10));

	private static final int KIB = 1024;

	/**
	 * A quarter of the budget, in KiB. One answer may be larger, and then takes the whole
	 * share. That of an administrator takes all other shares, so no single user blocks
	 * it.
	 */
	private static final int SHARE = 16 * KIB;

	/** An answer that counts for no more than this never needs more than one share. */
	public static final long ONE_SHARE = (long) SHARE * KIB + SMALL;

	private static final String PROBLEM = "This node holds too many KiB of answers that their clients have not read";

	private static final ThreadLocal<@Nullable Account> CURRENT = new ThreadLocal<>();

	private final PermitPool kibibytes = new PermitPool(null, PROBLEM, 4 * SHARE, SHARE);

	/** Long lists leave one share to all other answers. */
	private final PermitPool ofLongLists = new PermitPool(null, PROBLEM, 3 * SHARE, SHARE);

	private final Duration patience;

	/** Creates a budget for whose memory a request waits at most the given time. */
	public AnswerBudget(Duration patience) {
		this.patience = patience;
	}

	/**
	 * Counts what this thread reads for a request, until the thread closes the account.
	 */
	public Account open(Caller caller) {
		Account account = new Account(caller);
		CURRENT.set(account);
		return account;
	}

	/** Returns the bytes that are counted or reserved. */
	public long used() {
		return (long) this.kibibytes.used() * KIB;
	}

	/** Returns the account of this thread, or {@code null} if nothing counts. */
	public static @Nullable Account current() {
		return CURRENT.get();
	}

	/**
	 * Adds the answer of a single daemon to the account of this thread, unless it is for
	 * an administrator.
	 * @throws EngineException {@code BUSY} if it is over the budget
	 */
	public static void count(long bytes) {
		Account account = current();
		if (account != null && !account.caller.isAdmin()) {
			account.add(bytes);
		}
	}

	/**
	 * Waits until the account of this thread, if it has one, has room for more bytes. An
	 * account that holds memory does not wait, or requests would block each other.
	 * @throws EngineException {@code BUSY} if they are not free in time
	 */
	public static void reserve(long bytes) {
		Account account = current();
		if (account != null) {
			account.reserve(bytes, Deadline.in(account.patience()));
		}
	}

	/** Like {@link #reserve}, for a long list of at most {@link #ONE_SHARE}. */
	public static void reserveForLongList(long bytes) {
		Account account = current();
		if (account != null) {
			account.reserveForLongList(bytes);
		}
	}

	/**
	 * The bytes of one request. Any thread may add to them.
	 */
	public final class Account implements AutoCloseable {

		private final Caller caller;

		private final List<PermitPool.Permit> permits = new ArrayList<>();

		private long bytes;

		private int taken;

		private boolean isKept;

		private Account(Caller caller) {
			this.caller = caller;
		}

		/**
		 * Adds bytes that are in memory. They use what was reserved first.
		 * @throws EngineException {@code BUSY} if they are over the budget
		 */
		public synchronized void add(long more) {
			take(this.bytes + more, Duration.ZERO);
			this.bytes += more;
		}

		private synchronized Duration patience() {
			return (this.taken == 0) ? AnswerBudget.this.patience : Duration.ZERO;
		}

		private synchronized void reserveForLongList(long more) {
			Deadline end = Deadline.in(patience());
			this.permits.add(AnswerBudget.this.ofLongLists.acquire(this.caller, Math.clamp(more / KIB, 0, SHARE),
					end.remaining()));
			reserve(more, end);
		}

		private synchronized void reserve(long more, Deadline end) {
			try {
				// the pool is fair only to those who wait: a short list passes long ones
				take(this.bytes + more, Duration.ZERO);
			}
			catch (EngineException ex) {
				take(this.bytes + more, end.remaining());
			}
		}

		private void take(long total, Duration wait) {
			int needed = (int) Math.min(this.caller.isAdmin() ? 3 * SHARE : SHARE, (total - SMALL) / KIB);
			if (needed > this.taken) {
				this.permits.add(AnswerBudget.this.kibibytes.acquire(this.caller, needed - this.taken, wait));
				this.taken = needed;
			}
		}

		/** Keeps the bytes until a response is closed, which may be sent later. */
		public void keepUntilClosed(EngineResponse response) {
			this.isKept = true;
			response.whenClosed(this::release);
		}

		private synchronized void release() {
			this.permits.reversed().forEach(PermitPool.Permit::close);
		}

		@Override
		public void close() {
			CURRENT.remove();
			if (!this.isKept) {
				release();
			}
		}

	}

}
