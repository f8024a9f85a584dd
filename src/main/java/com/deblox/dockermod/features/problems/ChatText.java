package com.deblox.dockermod.features.problems;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes changes of the problems as lines for a chat. Users choose the names of their
 * containers and write their output, so neither may become markup, a link or a mention.
 */
enum ChatText {

	/** The field {@code text} of the JSON format, whose receivers may parse it. */
	BARE_NAMES("", "`"),

	/** Chats interpret nothing inside a code span. */
	MARKDOWN("`", "`"),

	/** Slack also decodes the entities of HTML. */
	SLACK("`", "`"),

	PLAIN("", "");

	private static final int MOST_LINES = 10;

	private static final int MAX_DETAIL = 300;

	private static final int MAX_NAME = 128;

	/** Leaves room for the line that counts the other changes. */
	private static final int LAST_LINE_BYTES = 32;

	private final String nameQuote;

	private final String detailQuote;

	ChatText(String nameQuote, String detailQuote) {
		this.nameQuote = nameQuote;
		this.detailQuote = detailQuote;
	}

	/** Leaves out whole lines, because a cut would open a code span. */
	String of(ProblemChanges changes, int mostBytes) {
		List<String> lines = Stream
			.of(changes.begun().stream().map((problem) -> begun(problem, changes.flapping().contains(problem.key()))),
					changes.ended().stream().map((problem) -> "Ended: " + named(problem, problem.statement())),
					changes.lasting().stream().map((problem) -> "Still: " + explained(problem)))
			.flatMap(Function.identity())
			.limit(MOST_LINES)
			.map((line) -> (this == SLACK) ? line.replace("&", "&amp;") : line)
			.toList();
		List<String> fitting = new ArrayList<>();
		int room = mostBytes - LAST_LINE_BYTES;
		for (String line : lines) {
			room -= line.getBytes(StandardCharsets.UTF_8).length + 1;
			if (room >= 0) {
				fitting.add(line);
			}
		}
		if (fitting.size() < changes.lines()) {
			fitting.add("… and " + (changes.lines() - fitting.size()) + " more");
		}
		return String.join("\n", fitting);
	}

	private String begun(Problem problem, boolean flaps) {
		return flaps ? "Flapping, so no message follows until it has settled: " + explained(problem)
				: "Problem: " + explained(problem);
	}

	private String explained(Problem problem) {
		String detail = detail(problem);
		return summary(problem) + (detail.isEmpty() ? "" : ": " + detail);
	}

	String summary(Problem problem) {
		return named(problem, problem.summary());
	}

	/** Returns an empty text if the cause is not known. */
	String detail(Problem problem) {
		return quoted(problem.output().isEmpty() ? problem.reason() : problem.output(), MAX_DETAIL, this.detailQuote);
	}

	/** The sentence begins with the name. */
	private String named(Problem problem, String sentence) {
		return (this == BARE_NAMES) ? sentence
				: quoted(problem.name(), MAX_NAME, this.nameQuote) + sentence.substring(problem.name().length());
	}

	/** Slack and Mattermost expand {@code <!channel>} even inside a code span. */
	private static String quoted(String text, int most, String quote) {
		String inert = Problem.shortened(text, most)
			.replaceAll("[\\p{Cc}\\p{Z}]+", " ")
			.replace('`', '\'')
			.replace('<', '‹')
			.replace('>', '›')
			.strip();
		return inert.isEmpty() ? "" : quote + inert + quote;
	}

}
