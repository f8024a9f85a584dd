package com.deblox.dockermod.cli.projects;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cli.output.LinePrinter;

/**
 * Prints the output of a run. A terminal gets one line for each service, which changes in
 * place. A log gets only the steps that have ended.
 */
final class RunProgress {

	private static final Pattern EVENT = Pattern.compile("Container (\\S+) +(\\S.*)");

	private static final Set<String> PASSING = Set.of("Creating", "Created", "Starting", "Waiting", "Stopping",
			"Removing", "Recreate", MatchedPhrases.STOPPING_OLD);

	/** The cursor cannot return to a line that has left the screen. */
	private static final int MOST_LINES = 20;

	private final Pattern replica;

	private final LinePrinter out;

	private final boolean isTerminal;

	/** The last event of each container, by its service. */
	private final Map<String, Map<String, String>> shown = new LinkedHashMap<>();

	RunProgress(String project, LinePrinter out, boolean isTerminal) {
		this.replica = Pattern.compile(Pattern.quote(project) + "-(.+)-\\d+");
		this.out = out;
		this.isTerminal = isTerminal;
	}

	void print(String line) {
		Matcher event = EVENT.matcher(line);
		if (!this.isTerminal) {
			if (!event.matches() || !PASSING.contains(event.group(2))) {
				this.out.printNow(line);
			}
			return;
		}
		String erase = this.shown.isEmpty() ? "" : "\u001b[" + this.shown.size() + "A\u001b[J";
		List<String> lines = new ArrayList<>();
		if (!event.matches()
				|| !note(TemporaryName.withoutRetiredSuffix(TemporaryName.withoutComposePrefix(event.group(1))),
						event.group(2))) {
			lines.add(line);
		}
		int width = this.shown.keySet().stream().mapToInt(String::length).max().orElse(0);
		// a line that wraps would count twice
		this.shown.forEach((service, events) -> lines.add("\u001b[?7l" + service
				+ " ".repeat(width - service.length() + 3) + describe(events.values()) + "\u001b[?7h"));
		this.out.printNow(erase + String.join("\n", lines));
	}

	/** Leaves the lines of the services as they are, because other text follows. */
	void end() {
		this.shown.clear();
	}

	private boolean note(String container, String event) {
		String service = this.replica.matcher(container).replaceFirst("$1");
		boolean fits = this.shown.containsKey(service) || this.shown.size() < MOST_LINES;
		if (fits) {
			this.shown.computeIfAbsent(service, (key) -> new TreeMap<>()).merge(container, event, RunProgress::next);
		}
		return fits;
	}

	private static String describe(Collection<String> events) {
		return events.stream()
			.distinct()
			.map((event) -> event + ((events.size() > 1) ? " (" + Collections.frequency(events, event) + ")" : ""))
			.collect(Collectors.joining(", "));
	}

	/**
	 * An old and a new container have the same name, and the state of the new one matters
	 * more.
	 */
	private static String next(String before, String event) {
		if (before.startsWith(MatchedPhrases.HEALTHY)
				&& List.of(MatchedPhrases.STOPPING_OLD, MatchedPhrases.STOPPED_OLD).contains(event)) {
			return event.equals(MatchedPhrases.STOPPED_OLD) ? MatchedPhrases.HEALTHY
					: MatchedPhrases.HEALTHY + ", and stopping the old one";
		}
		return event;
	}

}
