package com.deblox.dockermod.scale;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

import tools.jackson.databind.json.JsonMapper;

/**
 * The events of a stand-in. As a daemon does, it keeps only the last ones for subscribers
 * that come late, and drops events for a subscriber that does not read.
 */
final class StandInEvents {

	private static final int HISTORY = 256;

	private static final int BACKLOG = 10_000;

	private final Deque<Event> history = new ArrayDeque<>();

	private final List<BlockingQueue<String>> subscribers = new ArrayList<>();

	private long last;

	private boolean drops;

	synchronized void setDropping(boolean drops) {
		this.drops = drops;
	}

	synchronized void publish(String type, String action, String id, Map<String, String> attributes) {
		if (this.drops) {
			return;
		}
		this.last = Math.max(this.last + 1, ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()));
		String line = JsonMapper.shared()
			.writeValueAsString(
					Map.of("Type", type, "Action", action, "Actor", Map.of("ID", id, "Attributes", attributes), "scope",
							"local", "time", this.last / 1_000_000_000, "timeNano", this.last))
				+ "\n";
		this.history.addLast(new Event(this.last, line));
		if (this.history.size() > HISTORY) {
			this.history.removeFirst();
		}
		this.subscribers.removeIf((subscriber) -> !subscriber.offer(line));
	}

	/**
	 * Subscribes to the lines of the events.
	 * @param since seconds since 1970 with a fraction, or nothing for new events only
	 * @return the queue that gets the lines
	 */
	synchronized BlockingQueue<String> subscribe(String since) {
		long from = since.isEmpty() ? Long.MAX_VALUE : new BigDecimal(since).movePointRight(9).longValue();
		BlockingQueue<String> lines = new LinkedBlockingQueue<>(BACKLOG);
		this.history.stream().filter((event) -> event.nanos() >= from).forEach((event) -> lines.add(event.line()));
		this.subscribers.add(lines);
		return lines;
	}

	synchronized void unsubscribe(BlockingQueue<String> lines) {
		this.subscribers.remove(lines);
	}

	private record Event(long nanos, String line) {
	}

}
