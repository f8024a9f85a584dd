package com.deblox.dockermod.base.docker;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

import com.deblox.dockermod.base.capacity.JsonSize;
import org.jspecify.annotations.Nullable;

/**
 * Splits the log of a container into lines. The log was requested with timestamps, so its
 * format shows whether the container has a terminal. For one thread.
 */
public final class LogReader {

	/** The longest line, in bytes. The rest of a longer one is left out. */
	public static final int MAX_LINE = 64 * 1024;

	/** The longest line in JSON, in which a control character needs six. */
	private static final int MAX_JSON = 80 * 1024;

	/** A daemon keeps a longer line in several pieces. */
	private static final int PIECE = 16 * 1024;

	/** No timestamp of a daemon is longer. */
	private static final int MAX_TIMESTAMP = 36;

	/** {@code 0} stands for a digit. */
	private static final String TIMESTAMP = "0000-00-00T00:00:00";

	private final ContainerOutput output;

	private final Unfinished[] unfinished = new Unfinished[ContainerOutput.STREAMS];

	private final Deque<Line> lines = new ArrayDeque<>();

	private String lastTimestamp = "";

	private @Nullable IOException failure;

	private boolean ended;

	public LogReader(InputStream body) {
		this.output = new ContainerOutput(new BufferedInputStream(body), false);
		for (int stream = 0; stream < this.unfinished.length; stream++) {
			this.unfinished[stream] = new Unfinished(stream == ContainerOutput.STDERR);
		}
	}

	/**
	 * Waits for the next line.
	 * @return the line, or {@code null} at the end
	 * @throws IOException if the log broke off, after all lines before that
	 */
	public @Nullable Line next() throws IOException {
		while (this.lines.isEmpty() && !this.ended) {
			try {
				this.ended = !this.output.next(this::take);
			}
			catch (IOException ex) {
				this.failure = ex;
				this.ended = true;
			}
			if (this.ended) {
				for (Unfinished line : this.unfinished) {
					line.endIfBegun();
				}
			}
		}
		if (this.lines.isEmpty() && this.failure != null) {
			throw this.failure;
		}
		return this.lines.poll();
	}

	/**
	 * Whether {@link #next()} returns a line without reading more.
	 */
	public boolean hasBufferedLine() {
		return !this.lines.isEmpty();
	}

	private void take(int stream, byte[] bytes, int length, boolean startsFrame) {
		Unfinished line = this.unfinished[stream];
		int from = (startsFrame && line.isBegun()) ? timestampLength(bytes, length) : 0;
		for (int at = from; at < length; at++) {
			if (bytes[at] == '\n') {
				line.append(bytes, from, at);
				line.end();
				from = at + 1;
			}
		}
		line.append(bytes, from, length);
	}

	/** The daemon keeps a long line in several pieces, and each has a timestamp. */
	private static int timestampLength(byte[] bytes, int length) {
		String start = new String(bytes, 0, Math.min(MAX_TIMESTAMP, length), StandardCharsets.US_ASCII);
		int space = start.indexOf(' ');
		return isTimestamp(start, space) ? space + 1 : 0;
	}

	private static boolean isTimestamp(String line, int length) {
		if (length <= TIMESTAMP.length() || length > MAX_TIMESTAMP) {
			return false;
		}
		for (int i = 0; i < TIMESTAMP.length(); i++) {
			char expected = TIMESTAMP.charAt(i);
			char c = line.charAt(i);
			if ((expected == '0') ? (c < '0' || c > '9') : (c != expected)) {
				return false;
			}
		}
		return true;
	}

	/** A line whose end has not come yet. */
	private final class Unfinished {

		private final boolean stderr;

		private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

		/** The line was emitted truncated, and its rest is dropped. */
		private boolean cut;

		Unfinished(boolean stderr) {
			this.stderr = stderr;
		}

		boolean isBegun() {
			return this.cut || this.bytes.size() > 0;
		}

		void append(byte[] source, int from, int to) {
			if (this.cut) {
				return;
			}
			int room = MAX_LINE + MAX_TIMESTAMP - this.bytes.size();
			this.bytes.write(source, from, Math.min(room, to - from));
			if (to - from > room) {
				this.cut = true;
				give();
			}
		}

		void end() {
			if (!this.cut) {
				give();
			}
			this.cut = false;
		}

		void endIfBegun() {
			if (isBegun()) {
				end();
			}
		}

		/**
		 * With a terminal, no frame marks the pieces of a long line. Each has the
		 * timestamp of the first, and can end inside a character.
		 */
		private String withoutRepeatedTimestamp() {
			if (this.bytes.size() <= PIECE) {
				return this.bytes.toString(StandardCharsets.UTF_8);
			}
			String raw = this.bytes.toString(StandardCharsets.ISO_8859_1);
			int space = raw.indexOf(' ');
			if (isTimestamp(raw, space)) {
				String timestamp = raw.substring(0, space + 1);
				raw = timestamp + raw.replace(timestamp, "");
			}
			return new String(raw.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
		}

		private void give() {
			String line = withoutRepeatedTimestamp();
			this.bytes.reset();
			int space = line.indexOf(' ');
			int end = (space < 0) ? line.length() : space;
			// without a timestamp, it belongs to the line before
			String text = line;
			if (isTimestamp(line, end)) {
				LogReader.this.lastTimestamp = line.substring(0, end);
				text = line.substring(Math.min(line.length(), end + 1));
			}
			int length = text.length() - (text.endsWith("\r") ? 1 : 0);
			int kept = fitting(text, length);
			LogReader.this.lines.add(new Line(LogReader.this.lastTimestamp, this.stderr, text.substring(0, kept),
					this.cut || kept < length));
		}

		/** Counts the characters of a line that fit into {@link #MAX_JSON}. */
		private static int fitting(String text, int length) {
			if (length <= MAX_JSON / JsonSize.of('\0')) {
				return length;
			}
			int size = 0;
			for (int i = 0; i < length; i++) {
				size += JsonSize.of(text.charAt(i));
				if (size > MAX_JSON && !Character.isLowSurrogate(text.charAt(i))) {
					return i;
				}
			}
			return length;
		}

	}

	/**
	 * One line of a log.
	 *
	 * @param timestamp when the daemon received the line, as it wrote it
	 * @param stderr whether the container wrote it to its standard error
	 * @param text the line without its line break
	 * @param cut whether the rest of the line is left out
	 */
	public record Line(String timestamp, boolean stderr, String text, boolean cut) {

		/** When the daemon received the line. */
		public Instant time() {
			return timeOf(this.timestamp);
		}

		/**
		 * Parses a timestamp of a daemon.
		 * @return the time, or the epoch if it is invalid, which happens if the container
		 * itself wrote it
		 */
		public static Instant timeOf(String timestamp) {
			try {
				return Instant.parse(timestamp);
			}
			catch (DateTimeException ex) {
				return Instant.EPOCH;
			}
		}

	}

}
