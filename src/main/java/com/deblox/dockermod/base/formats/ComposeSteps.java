package com.deblox.dockermod.base.formats;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes the output of one run of compose on, with each step once, and spaced as compose
 * 2 does it. Compose 5 prints the steps of networks, volumes and builds twice.
 * Thread-safe.
 */
public final class ComposeSteps implements Consumer<String> {

	private static final Pattern STEP = Pattern.compile("( (?:Container|Network|Volume|Image) \\S+) +([A-Z][a-z]+) *");

	private static final int MAX_OBJECTS = 10_000;

	private final Consumer<String> lines;

	/** The last step of each object. The steps of several objects can alternate. */
	private final Map<String, String> last = new HashMap<>();

	public ComposeSteps(Consumer<String> lines) {
		this.lines = lines;
	}

	@Override
	public void accept(String line) {
		Matcher step = STEP.matcher(line);
		if (!step.matches()) {
			this.lines.accept(line);
		}
		else if (isNew(step.group(1), step.group(2))) {
			this.lines.accept(step.group(1) + "  " + step.group(2));
		}
	}

	private synchronized boolean isNew(String object, String step) {
		return this.last.size() == MAX_OBJECTS || !step.equals(this.last.put(object, step));
	}

}
