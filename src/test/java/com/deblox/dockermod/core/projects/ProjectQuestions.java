package com.deblox.dockermod.core.projects;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.lab.LabNode;

/**
 * Asks the commands about one project, and changes nothing. The answers are a row of
 * {@code projects/kinds.txt}.
 *
 * @param asker {@code admin}, {@code ann}, or {@code admin for ann}, who adds
 * {@code --owner}
 */
record ProjectQuestions(String kind, String project, String asker, LabNode client) {

	/** The preview of a drain is the same for all rows, and takes long. */
	List<String> askAll(String drain) {
		return new ArrayList<>(List.of(this.kind, this.project, this.asker, list(),
				ask(ProjectQuestions::partsOfStatus, "status", "-p"),
				ask((out) -> String.valueOf(out.lines().count()), "history", "-q", "-p"), ask("share", "--dry-run"),
				secret(), ask("backups", "create", "--dry-run", "-p"), ask("move", "--dry-run", "-p"),
				drain.matches("(?s).*The (project|container) " + this.project + "\\b.*") ? "yes" : "no",
				ask("projects", "remove", "--dry-run"),
				ask(this::purgedVolumes, "projects", "purge", "--dry-run", "--volumes")));
	}

	private boolean isForAnn() {
		return this.asker.equals("admin for ann");
	}

	private String list() {
		return matches("(?m)^" + (isForAnn() ? "ann/" : "") + this.project + " +(\\S+)", run("projects").out(), "no");
	}

	private static String partsOfStatus(String out) {
		return Stream
			.of(matches("Home: +(\\S+)", out, "no home"), out.contains("Deploy:") ? "deploy" : "",
					out.contains("NEXT RUN") ? "jobs" : "")
			.filter((part) -> !part.isEmpty())
			.collect(Collectors.joining(" "));
	}

	private String secret() {
		CommandResult removal = runOnProject("secret", "remove", "KEY", "--dry-run", "-p");
		return (removal.status() == 0) ? "free" : removal.err().contains("No such secret") ? "-" : "used";
	}

	private String purgedVolumes(String out) {
		return matches("(?m)^remove +volume +" + this.project + "_(\\w+)", out, "yes");
	}

	private static String matches(String pattern, String text, String otherwise) {
		String all = Pattern.compile(pattern)
			.matcher(text)
			.results()
			.map((found) -> found.group(1))
			.collect(Collectors.joining(" "));
		return all.isEmpty() ? otherwise : all;
	}

	private String ask(String... words) {
		return ask((out) -> "yes", words);
	}

	private String ask(Function<String, String> read, String... words) {
		CommandResult result = runOnProject(words);
		return switch (result.status()) {
			case 0 -> read.apply(result.out());
			case 1 -> result.err().contains("--owner") ? "whose?" : result.err().contains("No such") ? "no" : "refused";
			case 2 -> "usage";
			case 4 -> "partly";
			default -> result.toString();
		};
	}

	private CommandResult runOnProject(String... words) {
		return run(Stream
			.concat(Stream.of(words), isForAnn() ? Stream.of(this.project, "--owner", "ann") : Stream.of(this.project))
			.toArray(String[]::new));
	}

	private CommandResult run(String... words) {
		return CommandResult.with(Map.of("DOCKERMOD_NODE", this.client.uri(), "DOCKERMOD_TOKEN", this.client.token()),
				false, words);
	}

}
