package com.deblox.dockermod.base.docker;

import java.time.Instant;

import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;

/**
 * The position of the last line that was read from a log. With {@code since}, a daemon
 * also returns the lines with exactly that timestamp. So the position counts them, and
 * the next reader skips as many.
 */
public final class LogPosition {

	private String timestamp = "";

	private int lines;

	private int toSkip;

	/**
	 * Returns the {@code since} of the next request in seconds since 1970, or
	 * {@code null} if nothing was read.
	 */
	public @Nullable String since() {
		return isBegun() ? DockerFormat.unixTime(LogReader.Line.timeOf(this.timestamp)) : null;
	}

	public boolean isBegun() {
		return !this.timestamp.isEmpty();
	}

	/** When the daemon received the last line. */
	public Instant time() {
		return LogReader.Line.timeOf(this.timestamp);
	}

	/** Prepares for reading the log again from this position. */
	public void repeat() {
		this.toSkip = this.lines;
	}

	/**
	 * Returns the timestamp of the last line as the daemon wrote it; empty if nothing was
	 * read.
	 */
	public String timestamp() {
		return this.timestamp;
	}

	/** The number of lines with that timestamp that were read. */
	public int lines() {
		return this.lines;
	}

	/**
	 * Advances to the next line.
	 * @return {@code false} if the line was read before
	 */
	public boolean pass(String timestamp) {
		// a daemon can store the lines of stdout and stderr in the wrong order
		if (timestamp.compareTo(this.timestamp) > 0) {
			set(timestamp, 1);
			return true;
		}
		if (this.toSkip > 0) {
			this.toSkip--;
			return false;
		}
		this.lines++;
		return true;
	}

	/**
	 * Continues from a position that another reader has reached.
	 * @param lines the number of lines with that timestamp that it has read
	 */
	public void set(String timestamp, int lines) {
		this.timestamp = timestamp;
		this.lines = lines;
		this.toSkip = 0;
	}

}
