package com.deblox.dockermod.features.logs;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.regex.PatternSyntaxException;

import com.deblox.dockermod.base.capacity.ClientPattern;
import com.deblox.dockermod.base.docker.LogPosition;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.streams.StreamedContainer;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * The part of a log that a client wants.
 *
 * @param tail the number of last lines of each container, or {@code null} for all
 * @param since the time of the first line, in seconds since 1970, or {@code null} for the
 * beginning
 * @param until the time of the last line, in seconds since 1970, or {@code null} for the
 * end
 * @param follow whether new lines follow
 * @param search the search, or {@code null} for all lines
 */
record LogQuery(@Nullable Integer tail, @Nullable String since, @Nullable String until, boolean follow,
		@Nullable Search search) {

	private static final int MAX_LENGTH = 40;

	/**
	 * Reads the parameters of a request.
	 * @param since a time, as in {@code 2026-11-28T03:00:00Z}, or seconds since 1970
	 * @param until a time in the same form
	 * @throws com.deblox.dockermod.base.engine.EngineException if a parameter is wrong
	 */
	static LogQuery of(@Nullable Integer tail, @Nullable String since, @Nullable String until, boolean follow,
			@Nullable Search search) {
		if (tail != null && tail < 0) {
			throw BadRequests
				.badRequest("The parameter \"tail\" is " + tail + ": it must be the number of last lines, 0 or more");
		}
		LogQuery query = new LogQuery(tail, seconds("since", since), seconds("until", until), follow, search);
		if (follow && query.until() != null) {
			throw BadRequests
				.badRequest("The parameter \"until\" ends the log, and \"follow\" does not: use only one of the two");
		}
		return query;
	}

	private static @Nullable String seconds(String name, @Nullable String value) {
		if (value == null || value.isEmpty()) {
			return null;
		}
		if (value.length() <= MAX_LENGTH) {
			try {
				return value.matches("\\d{1,12}(\\.\\d{1,9})?") ? new BigDecimal(value).toPlainString()
						: DockerFormat.unixTime(OffsetDateTime.parse(value).toInstant());
			}
			catch (DateTimeException ex) {
				// the error below says what is allowed
			}
		}
		throw BadRequests.badRequest("The parameter \"" + name + "\" is \"" + BadRequests.shown(value)
				+ "\": it must be a time, as in 2026-11-28T03:00:00Z, or seconds since 1970");
	}

	/** Converts seconds since 1970, which may have a fraction. */
	static Instant timeOf(@Nullable String seconds, Instant otherwise) {
		if (seconds == null) {
			return otherwise;
		}
		BigDecimal time = new BigDecimal(seconds);
		return Instant.ofEpochSecond(time.longValue(), time.remainder(BigDecimal.ONE).movePointRight(9).longValue());
	}

	/** Whether the client wants lines that are there already. */
	boolean wantsOld() {
		return this.tail == null || this.tail > 0;
	}

	/**
	 * Whether it is about a time or a text, and not only about the present containers.
	 */
	boolean looksBack() {
		return wantsOld() && (this.since != null || this.until != null || this.search != null);
	}

	boolean wantsLinesOf(KeptLog.Content log) {
		return wantsOld() && log.lines() > 0 && beginsBefore(log.last())
				&& !timeOf(this.until, Instant.MAX).isBefore(Instant.ofEpochMilli(log.first()));
	}

	boolean wantsLossOf(KeptLog.Content log) {
		return !log.loss().isEmpty() && beginsBefore(log.first()) && (this.tail == null || this.tail > log.lines());
	}

	private boolean beginsBefore(long millis) {
		return timeOf(this.since, Instant.MIN).isBefore(Instant.ofEpochMilli(millis));
	}

	/** Returns the query with a start time in the place of its {@code tail}. */
	LogQuery withoutTail(Instant start) {
		boolean isLater = this.tail != null && beginsBefore(start.toEpochMilli());
		return new LogQuery(null, isLater ? DockerFormat.unixTime(start) : this.since, this.until, this.follow,
				this.search);
	}

	/** Returns the request for a log, without its part. */
	DockerPath pathOf(StreamedContainer container, LogPosition position, boolean isKept) {
		if (this.search != null) {
			return this.search.addTo(isKept ? KeptLogFilter.LINES : LogSearchFilter.SEARCH, container, position);
		}
		return isKept ? resume(KeptLogFilter.LINES.with("container", container.id()), position)
				: DockerPath.of("containers", container.reference(), "logs")
					.with("stdout", 1)
					.with("stderr", 1)
					.with("timestamps", 1);
	}

	private static DockerPath resume(DockerPath path, LogPosition position) {
		return position.isBegun() ? path.with("after", position.timestamp()).with("skip", position.lines()) : path;
	}

	/**
	 * Adds the part of the log to the path of a request. One old line is always read: it
	 * shows where the new ones begin.
	 */
	DockerPath addTo(DockerPath path) {
		return path.with("since", this.since)
			.with("until", this.until)
			.with("tail", (this.tail != null) ? Math.max(1, this.tail) : null);
	}

	/**
	 * A search in logs.
	 *
	 * @param text the text, whose case does not matter, or the regular expression
	 * @param regex whether it is a regular expression
	 * @param context the number of lines to show before and after each hit
	 */
	record Search(String text, boolean regex, int context) {

		private static final int MAX_CONTEXT = 100;

		private static final int MAX_TEXT = 1000;

		/**
		 * Reads the parameters of a request.
		 * @return the search, or {@code null} for none
		 * @throws com.deblox.dockermod.base.engine.EngineException if a parameter is
		 * wrong
		 */
		static @Nullable Search of(@Nullable String text, boolean regex, int context) {
			if (context < 0 || context > MAX_CONTEXT) {
				throw BadRequests.badRequest("The parameter \"context\" is " + context
						+ ": it must be a number of lines, 0 to " + MAX_CONTEXT);
			}
			if (text == null || text.isEmpty()) {
				return null;
			}
			if (text.length() > MAX_TEXT) {
				throw BadRequests.badRequest(
						"The parameter \"search\" is " + text.length() + " characters long: use at most " + MAX_TEXT);
			}
			if (regex) {
				checkExpression(text);
			}
			return new Search(text, regex, context);
		}

		private static void checkExpression(String text) {
			try {
				ClientPattern.compile(text);
			}
			catch (PatternSyntaxException ex) {
				throw BadRequests.badRequest("The regular expression in \"search\" is wrong: " + ex.getDescription()
						+ ". Without \"regex\", it is searched as a text");
			}
		}

		/** Adds the search to the path of a request to the container's node. */
		DockerPath addTo(DockerPath path, StreamedContainer container, LogPosition position) {
			DockerPath search = path.with("container", container.id())
				.with("search", this.text)
				.with("regex", this.regex ? 1 : null)
				.with("context", this.context);
			return resume(search, position);
		}

	}

}
