package com.deblox.dockermod.base.formats;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the beginning and the end of an output as plain text. It leaves out only whole
 * lines, because nobody could find the rest of a secret in a line that was cut.
 * Thread-safe.
 */
public final class Transcript {

	/** The most bytes of the output of a deploy. */
	public static final int MOST_BYTES = 32_000;

	static final String GAP = "[Lines are left out here.]";

	private static final String LONG_LINE = "[A long line is left out.]";

	private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;?]*[A-Za-z]");

	/** These move the cursor, or turn the direction of the text around. */
	private static final Pattern CONTROL = Pattern
		.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069&&[^\\t]]");

	private final int most;

	private final List<String> head = new ArrayList<>();

	private final Deque<String> tail = new ArrayDeque<>();

	private int bytes;

	private boolean hasGap;

	public Transcript() {
		this(MOST_BYTES);
	}

	public Transcript(int mostBytes) {
		this.most = mostBytes;
	}

	/** Adds any number of lines. */
	public synchronized Transcript add(String text) {
		text.lines().map(Transcript::plain).forEach((line) -> keep((sizeOf(line) > this.most / 4) ? LONG_LINE : line));
		return this;
	}

	/** Returns a line without colours and control characters. */
	public static String plain(String line) {
		return CONTROL.matcher(COLOUR.matcher(line).replaceAll("")).replaceAll("?");
	}

	private void keep(String line) {
		this.bytes += sizeOf(line);
		if (this.tail.isEmpty() && this.bytes <= this.most / 4) {
			this.head.add(line);
			return;
		}
		this.tail.addLast(line);
		while (this.bytes + (this.hasGap ? sizeOf(GAP) : 0) > this.most) {
			this.bytes -= sizeOf(this.tail.removeFirst());
			this.hasGap = true;
		}
	}

	private static int sizeOf(String line) {
		return line.getBytes(StandardCharsets.UTF_8).length + 1;
	}

	public synchronized String text() {
		return Stream.of(this.head, this.hasGap ? List.of(GAP) : List.<String>of(), List.copyOf(this.tail))
			.flatMap(List::stream)
			.collect(Collectors.joining("\n"));
	}

}
