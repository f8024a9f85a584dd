package com.deblox.dockermod.features.logs;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.core.streams.StreamedContainer;
import org.jspecify.annotations.Nullable;

/**
 * The lines of one log that wait to be merged, in their order. The thread that reads the
 * log adds them, and waits while there is no room. The merger calls the other methods
 * under its lock.
 */
final class LogFeed {

	/** The characters that all clients leave unread. */
	private static final AtomicLong UNREAD = new AtomicLong();

	/**
	 * Limits unread lines to about a quarter of the heap, since a character can need two
	 * bytes.
	 */
	private static final long MOST_UNREAD = Runtime.getRuntime().maxMemory() / 8;

	private final ReentrantLock lock;

	private final Condition changed;

	private final Condition room;

	private final @Nullable StreamedContainer container;

	private final boolean lossy;

	private final int capacity;

	private final Deque<Entry> entries = new ArrayDeque<>();

	private int size;

	/** Old lines are still on their way. */
	private boolean historic = true;

	/** The old lines that wait. */
	private int old;

	private boolean ended;

	private boolean closed;

	/** The log has nothing more before this time. */
	private Instant reached = Instant.MIN;

	private long heardAt = System.nanoTime();

	private long omitted;

	private final StringBuilder kept = new StringBuilder();

	private long searched;

	private long hits;

	private long searchedBefore;

	private long hitsBefore;

	LogFeed(ReentrantLock lock, Condition changed, @Nullable StreamedContainer container, boolean lossy, int capacity) {
		this.lock = lock;
		this.changed = changed;
		this.room = lock.newCondition();
		this.container = container;
		this.lossy = lossy;
		this.capacity = capacity;
	}

	/** Adds a line of the log. */
	void put(Instant time, String json) throws InterruptedException {
		put(time, json, false);
	}

	/** Adds a notice, which is never dropped, after the lines before it. */
	void tell(String json) throws InterruptedException {
		this.lock.lockInterruptibly();
		try {
			put(this.reached, json, true);
		}
		finally {
			this.lock.unlock();
		}
	}

	private void put(Instant time, String json, boolean told) throws InterruptedException {
		this.lock.lockInterruptibly();
		try {
			while (!this.closed && this.size > 0
					&& (this.size + json.length() > this.capacity || UNREAD.get() > MOST_UNREAD)) {
				if (this.lossy && !this.historic) {
					omitOldest();
				}
				else {
					this.room.await();
				}
			}
			if (this.closed) {
				return;
			}
			this.entries.add(new Entry(time, System.nanoTime(), json, told, this.historic));
			this.size += json.length();
			UNREAD.addAndGet(json.length());
			this.old += this.historic ? 1 : 0;
			this.reached = time;
			this.changed.signal();
		}
		finally {
			this.lock.unlock();
		}
	}

	private void omitOldest() {
		Entry oldest = remove();
		if (oldest.told()) {
			this.kept.append(oldest.json());
		}
		else {
			this.omitted++;
		}
	}

	private Entry remove() {
		Entry first = this.entries.remove();
		this.size -= first.json().length();
		UNREAD.addAndGet(-first.json().length());
		this.old -= first.old() ? 1 : 0;
		return first;
	}

	/** The search has read the log up to a time. */
	void searched(long lines, long hits, Instant time) {
		change(() -> {
			if (this.historic) {
				this.searched = this.searchedBefore + lines;
				this.hits = this.hitsBefore + hits;
			}
			this.reached = time;
			this.heardAt = System.nanoTime();
		});
	}

	/** Another log follows, whose search counts from zero. */
	void nextLog() {
		change(() -> {
			this.searchedBefore = this.searched;
			this.hitsBefore = this.hits;
		});
	}

	/** All old lines were added, and new ones follow. */
	void live() {
		change(() -> this.historic = false);
	}

	/** Nothing more comes. */
	void end() {
		change(() -> {
			this.historic = false;
			this.ended = true;
		});
	}

	private void change(Runnable change) {
		this.lock.lock();
		try {
			change.run();
			this.changed.signal();
		}
		finally {
			this.lock.unlock();
		}
	}

	void close() {
		this.closed = true;
		UNREAD.addAndGet(-this.size);
		this.size = 0;
		this.entries.clear();
		this.room.signalAll();
	}

	/** Whether the client may miss new lines when there are too many. */
	boolean isLossy() {
		return this.lossy;
	}

	boolean hasLine() {
		return !this.entries.isEmpty();
	}

	Instant time() {
		return this.entries.element().time();
	}

	/** Whether the client still waits for old lines. */
	boolean isHistoric() {
		return this.historic || this.old > 0;
	}

	boolean isOver() {
		return this.ended && this.entries.isEmpty();
	}

	long searched() {
		return this.searched;
	}

	long hits() {
		return this.hits;
	}

	/** Returns how long the first line of another log has to wait for this one. */
	long mayPrecede(LogFeed other, LogMerger.Patience patience, long now) {
		if (this.ended || !this.entries.isEmpty() || !this.reached.isBefore(other.time())) {
			return 0;
		}
		return this.historic ? patience.old().toNanos() - (now - this.heardAt)
				: patience.live().toNanos() - (now - other.entries.element().received());
	}

	/** Removes the first line, and adds it to the text. */
	void take(StringBuilder text, long now) {
		if (this.omitted > 0) {
			JsonLine omission = new JsonLine().with("omitted", this.omitted);
			text.append(((this.container != null) ? omission.with(this.container) : omission).line());
			this.omitted = 0;
		}
		text.append(this.kept);
		this.kept.setLength(0);
		text.append(remove().json());
		this.heardAt = now;
		this.room.signal();
	}

	/**
	 * A line.
	 *
	 * @param time when the daemon received it
	 * @param received when it arrived here, in the time of {@link System#nanoTime()}
	 * @param json the line for the client
	 * @param told whether it must not be left out
	 * @param old whether the log had it already when it was opened
	 */
	private record Entry(Instant time, long received, String json, boolean told, boolean old) {
	}

}
