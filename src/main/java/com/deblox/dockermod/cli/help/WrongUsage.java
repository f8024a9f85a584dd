package com.deblox.dockermod.cli.help;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import com.deblox.dockermod.base.settings.EditDistance;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Explains a wrong command or option, and suggests the one that the user probably meant.
 */
public final class WrongUsage {

	/**
	 * The commands of docker that work on the cluster, and that this one leaves to it.
	 */
	private static final Set<String> DOCKER = Set.of("attach", "build", "commit", "compose", "container", "cp",
			"create", "diff", "exec", "export", "image", "images", "import", "info", "inspect", "kill", "load",
			"network", "pause", "port", "pull", "push", "rename", "rm", "rmi", "save", "start", "stats", "stop",
			"system", "tag", "top", "unpause", "volume", "wait");

	/** The commands of compose that have another name here. */
	private static final Map<String, String> COMPOSE = Map.of("up", "deploy", "down", "projects down", "ls",
			"projects ls");

	private WrongUsage() {
	}

	public static String explain(ParameterException ex) {
		CommandLine line = ex.getCommandLine();
		String suggestion = "";
		if (ex instanceof UnmatchedArgumentException unmatched && !unmatched.getUnmatched().isEmpty()) {
			String word = unmatched.getUnmatched().getFirst();
			if (word.startsWith("--")) {
				suggestion = nearest(word.split("=", 2)[0], line.getCommandSpec().optionsMap().keySet())
					.map((option) -> "Did you mean '" + option + "'? ")
					.orElse("");
			}
			else if (!unmatched.isUnknownOption() && !line.getSubcommands().isEmpty()) {
				return unknownCommand(word, line);
			}
		}
		return ex.getMessage() + ". " + suggestion + "'" + line.getCommandSpec().qualifiedName()
				+ " --help' describes the options";
	}

	public static String unknownCommand(String word, CommandLine parent) {
		String start = (parent.getCommandSpec().qualifiedName() + " ").substring("dockermod ".length());
		String problem = "There is no command '" + start + word + "'";
		boolean isRoot = start.isEmpty();
		if (isRoot && DOCKER.contains(word)) {
			return problem + ": use 'docker " + word + "'. 'dockermod context' connects docker to the cluster";
		}
		if (isRoot && COMPOSE.containsKey(word)) {
			return problem + ": use 'dockermod " + COMPOSE.get(word) + "'";
		}
		Optional<String> nearest = nearest(word, parent.getSubcommands().keySet());
		if (nearest.isPresent()) {
			return problem + ": did you mean '" + start + nearest.get() + "'?";
		}
		if (isRoot) {
			return problem + ": 'dockermod help' lists the commands";
		}
		List<String> names = new CommandHelp(parent.getCommandSpec()).subcommands()
			.stream()
			.map((command) -> command.spec().name())
			.toList();
		return problem + (names.isEmpty() ? "" : ". The commands are: " + String.join(", ", names));
	}

	/** With two typos, a short word would resemble any other short one. */
	private static Optional<String> nearest(String word, Collection<String> names) {
		int letters = word.replace("-", "").length();
		int typos = Math.min(2, letters / 2);
		return names.stream()
			.filter((name) -> EditDistance.between(word, name) <= typos || (letters > 2 && name.startsWith(word)))
			.min(Comparator.comparingInt((name) -> EditDistance.between(word, name)));
	}

}
