package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;

/**
 * Reads a secret from a terminal. Only Ctrl-D ends it, because nothing else tells whether
 * a pasted key has further lines, and the shell would get those.
 */
final class SecretPrompt {

	/** A terminal of Linux silently drops the rest of a line of this many bytes. */
	private static final int LONGEST_LINE = 4095;

	/** Java reads this character for bytes that the locale does not have. */
	private static final int UNREADABLE = 0xFFFD;

	private SecretPrompt() {
	}

	/**
	 * Asks for a value without an echo. A single line gets no line break, and several end
	 * with one, as a key's file does.
	 * @return {@code null} if there is no terminal
	 */
	static byte @Nullable [] read(String name, CliEnvironment environment) {
		if (!environment.terminal()) {
			return null;
		}
		List<String> lines = new ArrayList<>();
		char[] line = environment.readPassword("Type or paste the value of " + name + ", and press Enter and then "
				+ (CliEnvironment.IS_WINDOWS ? "Ctrl-Z and Enter: " : "Ctrl-D: "));
		while (line != null) {
			lines.add(new String(line));
			line = environment.readPassword("");
		}
		while (!lines.isEmpty() && lines.getLast().isEmpty()) {
			lines.removeLast();
		}
		String value = String.join("\n", lines) + ((lines.size() > 1) ? "\n" : "");
		if (value.isEmpty() || value.indexOf(UNREADABLE) >= 0) {
			throw refusal(value.isEmpty() ? "the value is empty"
					: "the locale of this terminal lacks a character of the value");
		}
		return checkWhole(value.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Whether a file, or else standard input, is a terminal. Java has no console if only
	 * the output is redirected.
	 */
	static boolean isTerminal(@Nullable Path file, CliEnvironment environment) {
		try {
			return (file != null || environment.in().equals(System.in))
					&& Objects.requireNonNullElse(file, Path.of("/dev/stdin"))
						.toRealPath()
						.toString()
						.matches("/dev/(pts/|tty|console).*");
		}
		catch (IOException ex) {
			// a pipe has no path
			return false;
		}
	}

	/** Returns what a terminal has delivered, unless it may have cut a line. */
	static byte[] checkWhole(byte[] value) {
		if (new String(value, StandardCharsets.ISO_8859_1).lines().anyMatch((line) -> line.length() >= LONGEST_LINE)) {
			throw refusal("a terminal cuts off a line after " + LONGEST_LINE + " bytes");
		}
		return value;
	}

	private static CommandException refusal(String reason) {
		return new CommandException(ExitStatus.FAILED,
				"The secret is not set, because " + reason + ": give the value with --file, or through a pipe");
	}

}
