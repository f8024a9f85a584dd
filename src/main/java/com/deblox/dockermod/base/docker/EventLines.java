package com.deblox.dockermod.base.docker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;

import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Splits the events of a daemon into lines of a bounded length. An event has all labels
 * of its container, and a daemon has no limit for them. A longer event keeps only the
 * attributes that identify its object, and says so. For one thread.
 */
public final class EventLines {

	private static final Logger logger = LoggerFactory.getLogger(EventLines.class);

	/** Below the limit of what a client may leave unread. */
	private static final int LONGEST = 1000 * 1000;

	private static final String ATTRIBUTES = "Attributes";

	private static final Set<String> KEPT = Set.of("name", "image", "exitCode", "signal", "execID", "execDuration",
			"oldName", Labels.PROJECT, Labels.SERVICE, Labels.ONE_OFF, Labels.HOME);

	private static final JsonMapper JSON = new JsonMapper(JsonFactory.builder()
		.streamReadConstraints(StreamReadConstraints.builder().maxStringLength(64 * 1024).build())
		.build());

	private final InputStream in;

	private final int longest;

	private final byte[] buffer = new byte[8 * 1024];

	private int at;

	private int end;

	public EventLines(InputStream in) {
		this(in, LONGEST);
	}

	/**
	 * Splits a stream.
	 * @param longest the longest event that keeps its labels, in bytes
	 */
	public EventLines(InputStream in, int longest) {
		this.longest = longest;
		this.in = in;
	}

	/**
	 * Waits for the next line.
	 * @return the line with its line feed, or {@code null} at the end
	 * @throws IOException if the stream fails
	 */
	public byte @Nullable [] next() throws IOException {
		while (fill()) {
			Line line = new Line();
			ByteArrayOutputStream start = new ByteArrayOutputStream(512);
			for (int length = line.ready(); length > 0; length = line.ready()) {
				start.write(this.buffer, line.take(length), length);
				if (start.size() > this.longest) {
					break;
				}
			}
			byte[] next = (start.size() > this.longest) ? shorten(start.toByteArray(), line) : start.toByteArray();
			if (next != null) {
				return next;
			}
		}
		return null;
	}

	private boolean fill() throws IOException {
		if (this.at == this.end) {
			this.at = 0;
			this.end = Math.max(0, this.in.read(this.buffer));
		}
		return this.at < this.end;
	}

	private static byte @Nullable [] shorten(byte[] start, Line rest) throws IOException {
		byte[] shortened = null;
		try (JsonParser parser = JSON.createParser(new SequenceInputStream(new ByteArrayInputStream(start), rest))) {
			parser.nextToken();
			shortened = (readObject(parser, false) + "\n").getBytes(StandardCharsets.UTF_8);
		}
		catch (JacksonException ex) {
			logger.warn("Leaving out an event of a Docker engine that is too large even without its labels");
		}
		rest.transferTo(OutputStream.nullOutputStream());
		return shortened;
	}

	/** The parser skips the strings that are not read, without buffering them. */
	private static ObjectNode readObject(JsonParser parser, boolean isAttributes) {
		ObjectNode object = JSON.createObjectNode();
		for (String name = parser.nextName(); name != null; name = parser.nextName()) {
			if (parser.nextToken() == JsonToken.START_OBJECT) {
				object.set(name, readObject(parser, name.equals(ATTRIBUTES)));
			}
			else if (!isAttributes || KEPT.contains(name)) {
				object.set(name, parser.<JsonNode>readValueAsTree());
			}
		}
		return isAttributes ? object.put(Labels.OMITTED, "labels") : object;
	}

	/** The bytes up to the next line feed. */
	private final class Line extends InputStream {

		private boolean ended;

		/** Waits for bytes of this line, and counts those in the buffer. */
		int ready() throws IOException {
			if (this.ended || !fill()) {
				return 0;
			}
			int last = EventLines.this.at;
			while (last < EventLines.this.end - 1 && EventLines.this.buffer[last] != '\n') {
				last++;
			}
			return last + 1 - EventLines.this.at;
		}

		/** Consumes bytes that are ready, and returns their index in the buffer. */
		int take(int length) {
			EventLines.this.at += length;
			this.ended = EventLines.this.buffer[EventLines.this.at - 1] == '\n';
			return EventLines.this.at - length;
		}

		@Override
		public int read() throws IOException {
			return (ready() > 0) ? EventLines.this.buffer[take(1)] & 0xff : -1;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			if (length == 0) {
				return 0;
			}
			int read = Math.min(length, ready());
			if (read == 0) {
				return -1;
			}
			System.arraycopy(EventLines.this.buffer, take(read), bytes, offset, read);
			return read;
		}

	}

}
