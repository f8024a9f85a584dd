package com.deblox.dockermod.features.logs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.core.streams.StreamedContainer;
import org.jspecify.annotations.Nullable;

/**
 * Merges the lines of several logs by time. First come the lines that the logs had when
 * they were opened: a line comes out when each log has a later one. New lines wait for
 * each other only for a moment. Thread-safe.
 */
final class LogMerger {

	/** All logs together may hold so many characters. */
	static final int CAPACITY = 2 * 1024 * 1024;

	private static final int BATCH = 32 * 1024;

	private final ReentrantLock lock = new ReentrantLock();

	/** Signals each change of a log, and the end. */
	private final Condition changed = this.lock.newCondition();

	private final List<LogFeed> feeds = new ArrayList<>();

	private final Patience patience;

	private final boolean searches;

	/** Whether the client still waits for old lines. */
	private boolean historic = true;

	private boolean closed;

	private boolean expectsMore;

	private long progressAt = System.nanoTime();

	private long progressOf;

	/**
	 * Creates a merger.
	 * @param searches whether the client wants to know the progress of a search
	 */
	LogMerger(Patience patience, boolean searches) {
		this.patience = patience;
		this.searches = searches;
	}

	/**
	 * Adds a log. After the first {@link #next()}, that needs {@link #expectMore()}.
	 * @param container the container, or {@code null} for what is not about one
	 * @param lossy whether new lines replace old ones that the client leaves unread
	 * @param logs the number of logs that there will be
	 */
	LogFeed add(@Nullable StreamedContainer container, boolean lossy, int logs) {
		LogFeed feed = new LogFeed(this.lock, this.changed, container, lossy, CAPACITY / Math.max(1, logs));
		this.lock.lock();
		try {
			if (!this.historic) {
				this.feeds.removeIf(LogFeed::isOver);
			}
			if (this.closed) {
				feed.close();
			}
			this.feeds.add(feed);
			return feed;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Goes on after the last log has ended. Call this before the first {@link #next()}.
	 */
	void expectMore() {
		this.expectsMore = true;
	}

	private boolean isOver() {
		return !this.expectsMore && this.feeds.stream().allMatch(LogFeed::isOver);
	}

	/** Waits for the next lines. Returns {@code null} when all logs have ended. */
	@Nullable String next() throws InterruptedException {
		this.lock.lockInterruptibly();
		try {
			StringBuilder lines = new StringBuilder();
			while (!this.closed) {
				long wait = take(lines);
				if (!lines.isEmpty()) {
					return lines.toString();
				}
				if (isOver()) {
					return null;
				}
				this.changed.awaitNanos(wait);
			}
			return null;
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Takes all lines whose turn it is, and returns how long the next one waits. */
	private long take(StringBuilder lines) {
		long now = System.nanoTime();
		long wait = Long.MAX_VALUE;
		announce(lines, now);
		LogFeed first = first();
		while (first != null && lines.length() < BATCH) {
			wait = waitOf(first, now);
			if (wait > 0) {
				break;
			}
			first.take(lines, now);
			announce(lines, now);
			first = first();
		}
		return (this.searches && this.historic) ? Math.min(wait, this.patience.progress().toNanos()) : wait;
	}

	/** Says how far a search is, and when the client has all old lines. */
	private void announce(StringBuilder lines, long now) {
		if (!this.historic) {
			return;
		}
		this.historic = this.feeds.stream().anyMatch(LogFeed::isHistoric);
		if (this.searches) {
			addProgress(lines, now);
		}
		if (!this.historic && !isOver()) {
			lines.append("{\"live\":true}\n");
		}
	}

	private @Nullable LogFeed first() {
		LogFeed first = null;
		for (LogFeed feed : this.feeds) {
			if (feed.hasLine() && (first == null || feed.time().isBefore(first.time()))) {
				first = feed;
			}
		}
		return first;
	}

	private long waitOf(LogFeed first, long now) {
		long wait = 0;
		for (LogFeed feed : this.feeds) {
			wait = Math.max(wait, feed.mayPrecede(first, this.patience, now));
		}
		return wait;
	}

	private void addProgress(StringBuilder lines, long now) {
		if (this.historic && now - this.progressAt < this.patience.progress().toNanos()) {
			return;
		}
		long searched = this.feeds.stream().mapToLong(LogFeed::searched).sum();
		if (!this.historic || searched > this.progressOf) {
			this.progressAt = now;
			this.progressOf = searched;
			lines.append(new JsonLine().with("searched", searched)
				.with("hits", this.feeds.stream().mapToLong(LogFeed::hits).sum())
				.with("done", !this.historic)
				.line());
		}
	}

	/** Whether only new lines come from now on. */
	boolean isLive() {
		this.lock.lock();
		try {
			return !this.historic;
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Ends the reader, and the threads that wait to add lines. */
	void close() {
		this.lock.lock();
		try {
			this.closed = true;
			this.feeds.forEach(LogFeed::close);
			this.changed.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * How long a line waits for the logs of other containers, which may have an earlier
	 * one.
	 *
	 * @param old for a log whose old lines are on their way, since its last sign of life
	 * @param live for a followed log, since the line arrived
	 * @param progress the time between two reports on a search
	 */
	record Patience(Duration old, Duration live, Duration progress) {

		static final Patience USUAL = new Patience(Duration.ofSeconds(5), Duration.ofMillis(300),
				Duration.ofSeconds(1));

	}

}
