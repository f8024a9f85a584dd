package com.deblox.dockermod.cli.domains;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.server.security.TokenText;

/**
 * Reads the env file of a DNS provider, with the quotes and comments of compose. Unlike
 * compose, it expands no {@code $} in a token, and quotes no line in an error.
 */
final class ProviderVariables {

	/** A variable, a comment or an empty line. Only a value in quotes can span lines. */
	private static final Pattern ENTRY = Pattern.compile("""
			\\h*+ (?: (?:export\\h++)? (?<name>[A-Za-z_]\\w*+) \\h*+ =
			  (?: \\h*+ '(?<single>[^']*+)'
			    | \\h*+ "(?<double>(?:[^"\\\\]++|\\\\.)*+)"
			    | (?!\\h*+["']) (?<plain>[^\\n]*+) ) )?
			\\h*+ (?:\\#[^\\n]*+)? \\n""", Pattern.COMMENTS | Pattern.DOTALL);

	private static final Pattern COMMENT = Pattern.compile("\\h#.*", Pattern.DOTALL);

	private static final Pattern ESCAPE = Pattern.compile("\\\\([n\"$\\\\])");

	private ProviderVariables() {
	}

	static Map<String, String> read(Path file) {
		try {
			return parse(TokenText.read(file));
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED,
					"--env-file names " + file + ", " + ex.getMessage() + ": check the file");
		}
	}

	static Map<String, String> parse(String content) {
		String text = content.lines().collect(Collectors.joining("\n", "", "\n"));
		Map<String, String> variables = new TreeMap<>();
		Matcher entry = ENTRY.matcher(text);
		for (int start = 0; start < text.length(); start = entry.end()) {
			if (!entry.region(start, text.length()).lookingAt()) {
				throw new CommandException(ExitStatus.FAILED, "Line " + (text.substring(0, start).lines().count() + 1)
						+ " of the env file is wrong: write each variable as NAME=VALUE, and put a value with several lines or with \" into single quotes");
			}
			if (entry.group("name") != null) {
				variables.put(entry.group("name"), valueOf(entry));
			}
		}
		return variables;
	}

	private static String valueOf(Matcher entry) {
		if (entry.group("double") != null) {
			return ESCAPE.matcher(entry.group("double"))
				.replaceAll((escape) -> escape.group(1).equals("n") ? "\n" : "$1");
		}
		return (entry.group("single") != null) ? entry.group("single")
				: COMMENT.matcher(entry.group("plain")).replaceFirst("").strip();
	}

}
