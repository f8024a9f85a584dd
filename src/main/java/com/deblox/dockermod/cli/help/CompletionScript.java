package com.deblox.dockermod.cli.help;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/**
 * Writes the script that completes the command in bash and zsh. The script has a table of
 * all commands and options, and asks a node for names, because a JVM would start too
 * slowly for that.
 */
public final class CompletionScript {

	/** The argument labels for which the script looks up names. */
	private static final Set<String> NAMES = Set.of("NODE", "CONTAINER", "PROJECT", "INTERFACE");

	private final StringBuilder table = new StringBuilder();

	private CompletionScript() {
	}

	public static String of(CommandSpec root) {
		CompletionScript script = new CompletionScript();
		script.add(root, "");
		try (InputStream functions = CompletionScript.class.getResourceAsStream("/completion.sh")) {
			if (functions == null) {
				throw new IOException("completion.sh is missing in the jar");
			}
			return "#compdef dockermod\n\n# Finds the candidates after a command or an option.\n_dockermod_find() {\n  case $1 in\n"
					+ script.table + "    *) found='' ;;\n  esac\n}\n"
					+ new String(functions.readAllBytes(), StandardCharsets.UTF_8).stripTrailing();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void add(CommandSpec command, String name) {
		List<String> words = new ArrayList<>(command.subcommands().keySet());
		command.positionalParameters().forEach((parameter) -> words.add(values(parameter)));
		command.options().forEach((option) -> words.addAll(Arrays.asList(option.names())));
		row("'" + name + "'", words);
		for (OptionSpec option : command.options()) {
			if (option.arity().max() > 0 && !option.inherited()) {
				String start = "'" + name + ((option.scopeType() == ScopeType.INHERIT) ? "'*' " : " ");
				row(start + String.join("' | " + start, option.names()) + "'", List.of(values(option)));
			}
		}
		command.subcommands().forEach((word, subcommand) -> add(subcommand.getCommandSpec(), name + " " + word));
	}

	private void row(String pattern, List<String> words) {
		this.table.append("    ").append(pattern).append(") found='").append(String.join(" ", words)).append("' ;;\n");
	}

	private static String values(ArgSpec argument) {
		if (argument.completionCandidates() != null) {
			return String.join(" ", argument.completionCandidates());
		}
		if (argument.type() == Path.class || (argument.isOption() && argument.auxiliaryTypes()[0] == Path.class)) {
			return "FILE";
		}
		return NAMES.contains(argument.paramLabel()) ? argument.paramLabel() : "TEXT";
	}

}
