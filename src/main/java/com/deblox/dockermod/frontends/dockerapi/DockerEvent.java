package com.deblox.dockermod.frontends.dockerapi;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import com.deblox.dockermod.base.client.EventDetails;
import com.deblox.dockermod.base.docker.EventLines;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.placement.Locations;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * An event of a Docker daemon, as clients of the whole cluster see it: its actor has the
 * attribute {@code node}. Times are nanoseconds since 1970; in requests, they are seconds
 * with an optional fraction.
 *
 * @param node the node of the daemon
 * @param time the time of the event
 * @param id the id of its actor
 * @param home the label {@code dockermod.home} of the container or network, or an empty
 * string
 * @param line its JSON with a line feed; must not be changed
 */
record DockerEvent(NodeName node, long time, String id, String home,
		@SuppressWarnings("ArrayRecordComponent") byte[] line) {

	private static final long SECOND = 1_000_000_000L;

	/** Creates the event for clients, and adds the node to the JSON for that. */
	static DockerEvent of(NodeName node, ObjectNode event) {
		if (event.get("Actor") instanceof ObjectNode actor) {
			ObjectNode attributes = (actor.get("Attributes") instanceof ObjectNode known) ? known
					: actor.putObject("Attributes");
			attributes.put("node", node.value());
		}
		long nanos = event.path("timeNano").asLong(0);
		long time = (nanos != 0) ? nanos : event.path("time").asLong(0) * SECOND;
		byte[] json = DaemonJson.write(event);
		byte[] written = Arrays.copyOf(json, json.length + 1);
		written[json.length] = '\n';
		EventDetails details = new EventDetails(event);
		return new DockerEvent(node, time, details.actorId(), details.attribute(Labels.HOME), written);
	}

	/**
	 * Parses a time from a request, or returns {@code null} if there is none.
	 * @throws NumberFormatException if the text is not a time
	 */
	static @Nullable Long parseTime(@Nullable String text) {
		if (text == null || text.isEmpty()) {
			return null;
		}
		try {
			return new BigDecimal(text).movePointRight(9).toBigInteger().longValueExact();
		}
		catch (ArithmeticException ex) {
			throw new NumberFormatException(text);
		}
	}

	static String formatTime(long nanos) {
		return DockerFormat.unixTime(Instant.ofEpochSecond(0, nanos));
	}

	static long now(Clock clock) {
		Instant now = clock.instant();
		return now.getEpochSecond() * SECOND + now.getNano();
	}

	/**
	 * Whether the event belongs to this copy of a compose project; always true for
	 * {@code null}.
	 */
	boolean isIn(Locations.@Nullable ProjectCopy copy) {
		return copy == null || copy.has(this.node, this.id, this.home);
	}

	/**
	 * The lines of all successful responses that belong to the copy, sorted by time.
	 */
	static byte[] merge(List<NodeResponse> responses, Locations.@Nullable ProjectCopy copy) {
		List<DockerEvent> events = new ArrayList<>();
		for (NodeResponse response : responses) {
			if (response instanceof NodeResponse.Answered answered && !answered.isError()) {
				Reader reader = new Reader(new ByteArrayInputStream(answered.body()), answered.node());
				try {
					for (DockerEvent event = reader.next(); event != null; event = reader.next()) {
						events.add(event);
					}
				}
				catch (IOException ex) {
					throw new UncheckedIOException(ex);
				}
			}
		}
		events.sort(Comparator.comparingLong(DockerEvent::time));
		ByteArrayOutputStream lines = new ByteArrayOutputStream();
		events.stream().filter((event) -> event.isIn(copy)).forEach((event) -> lines.writeBytes(event.line()));
		return lines.toByteArray();
	}

	/**
	 * Reads the events of one daemon, one JSON object in each line. It skips lines that
	 * are not events.
	 */
	static final class Reader {

		private final EventLines lines;

		private final NodeName node;

		Reader(InputStream in, NodeName node) {
			this.lines = new EventLines(in);
			this.node = node;
		}

		/** Waits for the next event; {@code null} at the end of the stream. */
		@Nullable DockerEvent next() throws IOException {
			for (byte[] line = this.lines.next(); line != null; line = this.lines.next()) {
				DockerEvent event = parse(line);
				if (event != null) {
					return event;
				}
			}
			return null;
		}

		private @Nullable DockerEvent parse(byte[] line) {
			try {
				if (DaemonJson.read(line) instanceof ObjectNode event) {
					return of(this.node, event);
				}
			}
			catch (JacksonException ex) {
				// not an event
			}
			return null;
		}

	}

}
