package com.deblox.dockermod.cli.help;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.settings.EditDistance;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Explains a wrong command or option, and suggests the one that the user probably meant.
 *
 * @param commands creates the main command with all others
 */
public record WrongUsage(Supplier<CommandLine> commands) {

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

	/** More suggestions would be guesses. */
	private static final int MOST_SUGGESTIONS = 3;

	public String explain(ParameterException ex) {
		CommandLine line = ex.getCommandLine();
		// an argument of an unknown command can be the name of another one
		for (CommandLine parent = line.getParent(); parent != null; parent = parent.getParent()) {
			List<String> skipped = parent.getUnmatchedArguments();
			if (!skipped.isEmpty() && !skipped.getFirst().startsWith("-")) {
				return unknownCommand(skipped.getFirst(), parent);
			}
		}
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

	public String unknownCommand(String word, CommandLine parent) {
		String start = (parent.getCommandSpec().qualifiedName() + " ").substring("dockermod ".length());
		String problem = "There is no command '" + start + word + "'";
		boolean isRoot = start.isEmpty();
		if (isRoot && DOCKER.contains(word)) {
			return problem + ": use 'docker " + word + "'. 'dockermod context' connects docker to the cluster";
		}
		if (isRoot && COMPOSE.containsKey(word)) {
			return problem + ": use 'dockermod " + COMPOSE.get(word) + "'";
		}
		List<CommandHelp> all = below(new CommandHelp(this.commands.get().getCommandSpec())).toList();
		List<String> namesakes = pathsOf(all, (command) -> command.spec().name().equals(word));
		Optional<String> sibling = nearest(word, parent.getSubcommands().keySet());
		if (sibling.isPresent() && (namesakes.isEmpty() || !isRoot)) {
			return problem + suggest(List.of(start + sibling.get()));
		}
		List<String> others = Stream
			.of(namesakes, pathsOf(all, (command) -> resembles(word, command)),
					pathsOf(all, (command) -> List.of(command.description().split("\\W+", -1)).contains(word)))
			.filter((paths) -> !paths.isEmpty())
			.findFirst()
			.orElse(List.of());
		if (isRoot) {
			return problem + (others.isEmpty() ? ": 'dockermod help' lists the commands" : suggest(others));
		}
		List<String> names = new CommandHelp(parent.getCommandSpec()).subcommands()
			.stream()
			.map((command) -> command.spec().name())
			.toList();
		return problem + (others.isEmpty() ? "." : suggest(others))
				+ (names.isEmpty() ? "" : " The commands of '" + start.strip() + "' are: " + String.join(", ", names));
	}

	private static String suggest(List<String> paths) {
		return ": did you mean '" + String.join("' or '", paths) + "'?";
	}

	private static Stream<CommandHelp> below(CommandHelp parent) {
		return parent.subcommands().stream().flatMap((command) -> Stream.concat(Stream.of(command), below(command)));
	}

	/** Returns none if too many fit. */
	private static List<String> pathsOf(List<CommandHelp> all, Predicate<CommandHelp> fits) {
		List<String> paths = all.stream().filter(fits).map(WrongUsage::pathOf).toList();
		return (paths.size() <= MOST_SUGGESTIONS) ? paths : List.of();
	}

	private static String pathOf(CommandHelp command) {
		return command.spec().qualifiedName().substring("dockermod ".length());
	}

	/** Whether each part of a word is near a word of a command, in any order. */
	private static boolean resembles(String word, CommandHelp command) {
		List<String> words = List.of(pathOf(command).split("[ -]", -1));
		return Stream.of(word.split("-", -1)).allMatch((part) -> nearest(part, words).isPresent());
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
