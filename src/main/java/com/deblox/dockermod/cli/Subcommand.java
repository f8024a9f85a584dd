package com.deblox.dockermod.cli;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.ListOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * A row of {@link Subcommands}.
 *
 * @param path the words after {@code dockermod}
 * @param summary the line in the main help; empty for a member of a family
 * @param command {@code null} if the class of its family declares it
 * @param exceptions the options with which a change only reads, or with which another
 * command is a change
 */
record Subcommand(String path, String summary, @Nullable Function<Invocation, Object> command, Set<Trait> traits,
		List<String> exceptions) {

	/** A command that the main help lists. */
	static Subcommand of(String name, String summary, Supplier<Object> command, Trait... traits) {
		return new Subcommand(name, summary, (invocation) -> command.get(), Set.of(traits), List.of());
	}

	/** A command that the class of its family declares. */
	static Subcommand member(String path, Trait... traits) {
		return new Subcommand(path, "", null, Set.of(traits), List.of());
	}

	/** A member of a family whose constructor gets the invocation. */
	static Subcommand member(String path, Function<Invocation, Object> command, Trait... traits) {
		return new Subcommand(path, "", command, Set.of(traits), List.of());
	}

	Subcommand exceptWith(String... options) {
		return new Subcommand(this.path, this.summary, this.command, this.traits, List.of(options));
	}

	/** Whether it belongs to a family, but cannot see the options of that. */
	boolean isDetached() {
		return this.command != null && this.path.contains(" ");
	}

	boolean isChange(ParseResult options) {
		return !options.hasMatchedOption("--dry-run")
				&& this.traits.contains(Trait.CHANGE) != this.exceptions.stream().anyMatch(options::hasMatchedOption);
	}

	/** Creates the command. Its family must be there already. */
	void addTo(CommandLine root) {
		if (this.command == null) {
			return;
		}
		List<String> words = List.of(this.path.split(" ", -1));
		Object created = this.command.apply(root.getCommand());
		CommandLine line = (created instanceof CommandLine given) ? given : new CommandLine(created);
		CommandLine parent = (words.size() == 1) ? root
				: Objects.requireNonNull(root.getSubcommands().get(words.getFirst()));
		parent.addSubcommand(words.getLast(), line);
		if (this.traits.contains(Trait.LS)) {
			skipLs(line.getCommandSpec());
		}
	}

	private static void skipLs(CommandSpec command) {
		command.preprocessor((words, spec, argument, info) -> {
			if (!words.isEmpty() && ListOptions.WORDS.contains(words.peek())) {
				words.pop();
			}
			return false;
		});
	}

	/** What the main command must know of a command. */
	enum Trait {

		/** It works on the host on which it runs, so it refuses {@code --context}. */
		HOST_ONLY,

		/** It opens the repository of the backups, so over ssh a server runs it. */
		REPOSITORY,

		/** It opens that repository only with {@code --at}. */
		REPOSITORY_WITH_AT,

		/** It makes backups, so over ssh it runs once for each repository. */
		FILLS,

		/** It names the cluster before it changes it, unless that is a dry run. */
		CHANGE,

		/** It only lists, so it skips the word {@code ls}. */
		LS

	}

}
