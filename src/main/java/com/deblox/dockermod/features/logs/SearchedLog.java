package com.deblox.dockermod.features.logs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.docker.LogPosition;
import com.deblox.dockermod.base.docker.LogReader;
import com.deblox.dockermod.core.streams.JsonLine;
import org.jspecify.annotations.Nullable;

/**
 * The hits in a log with their context lines, as lines of JSON. The log is read as fast
 * as the other side takes them. For one thread.
 */
final class SearchedLog extends ProducedStream {

	private static final Duration PROGRESS = Duration.ofMillis(500);

	/** The longest text of the lines before a hit, in characters. */
	private static final int MOST_KEPT = 128 * 1024;

	private static final int BATCH = 16 * 1024;

	private final LogReader log;

	private final Predicate<LogReader.Line> part;

	private final LogSearch search;

	private final LogPosition position;

	/** The lines before the next hit. */
	private final Deque<LogReader.Line> before = new ArrayDeque<>();

	/** The length of their text. */
	private int kept;

	/** The number of lines to show after the last hit. */
	private int after;

	/**
	 * Whether lines were skipped between the last one that was shown and those in
	 * {@link #before}.
	 */
	private boolean hasGap;

	private boolean hasShown;

	private long searched;

	private long hits;

	private long toldAt = System.nanoTime();

	private boolean ended;

	/** The part selects the lines to search in. */
	SearchedLog(InputStream log, Predicate<LogReader.Line> part, LogSearch search) {
		this.part = part;
		this.log = new LogReader(log);
		this.search = search;
		this.position = search.position();
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		String found = search();
		return found.isEmpty() ? null : found.getBytes(StandardCharsets.UTF_8);
	}

	/** Returns the next lines, or an empty text at the end. */
	private String search() throws IOException {
		StringBuilder lines = new StringBuilder();
		// only a kept log has no pattern, and its next line never keeps the others
		// waiting
		int least = (this.search.pattern() != null) ? 1 : BATCH;
		while (lines.length() < least && !this.ended) {
			LogReader.Line line = this.log.next();
			this.ended = line == null;
			if (line != null && this.part.test(line) && this.position.pass(line.timestamp())) {
				search(line, lines);
			}
			// after a break, the search resumes from this position
			boolean isPause = lines.length() >= least && !this.log.hasBufferedLine();
			if (this.ended || isPause || System.nanoTime() - this.toldAt > PROGRESS.toNanos()) {
				addProgress(lines);
			}
		}
		return lines.toString();
	}

	private void addProgress(StringBuilder lines) {
		this.toldAt = System.nanoTime();
		lines.append(new JsonLine().with("searched", this.searched)
			.with("hits", this.hits)
			.with("time", this.position.timestamp())
			.with("lines", this.position.lines())
			.line());
	}

	private void search(LogReader.Line line, StringBuilder lines) {
		this.searched++;
		LogPattern pattern = this.search.pattern();
		if (pattern == null) {
			show(line, false, lines);
		}
		else if (pattern.isIn(line.text())) {
			this.hits++;
			if (this.hasGap && this.hasShown) {
				lines.append(new JsonLine().with("gap", true).line());
			}
			for (LogReader.Line neighbour = this.before.poll(); neighbour != null; neighbour = this.before.poll()) {
				show(neighbour, false, lines);
			}
			this.kept = 0;
			show(line, true, lines);
			this.hasGap = false;
			this.after = this.search.context();
		}
		else if (this.after > 0) {
			this.after--;
			show(line, false, lines);
		}
		else {
			this.before.add(line);
			this.kept += line.text().length();
			while (this.before.size() > this.search.context() || this.kept > MOST_KEPT) {
				this.kept -= this.before.remove().text().length();
				this.hasGap = true;
			}
		}
	}

	private void show(LogReader.Line line, boolean hit, StringBuilder lines) {
		this.hasShown = true;
		lines.append(new JsonLine().with("time", line.timestamp())
			.with("stream", line.stderr() ? "stderr" : "stdout")
			.with("line", line.text())
			.flag("cut", line.cut())
			.flag("hit", hit)
			.line());
	}

}
