package com.deblox.dockermod.life.team;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The acknowledged rows of a project, and the times whose rows a command has given up.
 * Thread-safe.
 */
final class Ledger {

	private final Map<String, Span> rows = new LinkedHashMap<>();

	private final List<Span> givenUp = new ArrayList<>();

	synchronized void acknowledge(String row, Span written) {
		this.rows.putIfAbsent(row, written);
	}

	/** Gives up the rows from some time on, until {@link #resume}. */
	synchronized void giveUpSince(Instant start) {
		this.givenUp.add(new Span(start, Instant.MAX));
	}

	/** The rows that begin after this time count again. */
	synchronized void resume(Instant time) {
		this.givenUp.replaceAll((span) -> span.end().equals(Instant.MAX) ? new Span(span.start(), time) : span);
	}

	/** Returns the rows that were acknowledged before a read began, and that it lacks. */
	synchronized List<String> missingIn(Collection<String> found, Instant read) {
		return within(new Span(Instant.MIN, read)).stream()
			.filter((row) -> !found.contains(row))
			.filter((row) -> this.givenUp.stream().noneMatch(this.rows.getOrDefault(row, Span.ALWAYS)::overlaps))
			.toList();
	}

	synchronized List<String> within(Span span) {
		return this.rows.entrySet()
			.stream()
			.filter((row) -> row.getValue().start().isAfter(span.start()) && row.getValue().end().isBefore(span.end()))
			.map(Map.Entry::getKey)
			.toList();
	}

	/** The time from a request to its answer. */
	record Span(Instant start, Instant end) {

		static final Span ALWAYS = new Span(Instant.MIN, Instant.MAX);

		static Span since(Instant start) {
			return new Span(start, Instant.now());
		}

		boolean overlaps(Span other) {
			return !this.start.isAfter(other.end) && !other.start.isAfter(this.end);
		}

	}

}
