package com.deblox.dockermod.cli;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.Map;

/**
 * Refuses the arguments and the variables of this process that Java has damaged. It
 * decodes them with the locale, so it loses all text outside ASCII if there is none.
 */
public final class ProcessText {

	/** What Java makes of a byte that it cannot decode. */
	private static final String LOST = "\uFFFD";

	private static final String ADVICE = "set LC_ALL to a locale with its encoding that 'locale -a' lists, such as C.UTF-8";

	private ProcessText() {
	}

	/** Returns the arguments of {@code main}, and fails if one of them is damaged. */
	public static String[] arguments(String... decoded) {
		for (int i = 0; i < decoded.length; i++) {
			check("argument " + (i + 1), decoded[i]);
		}
		return decoded;
	}

	/** Fails if a variable is damaged. Only those that the command uses matter. */
	public static void checkVariable(String name, String value) {
		check("variable " + name, value);
	}

	private static void check(String what, String text) {
		if (text.contains(LOST)) {
			throw new CommandException(ExitStatus.USAGE,
					"The " + what + " is no text in this shell's locale: " + ADVICE);
		}
	}

	/**
	 * Gives a new program exactly these variables. It inherits the bytes of the unchanged
	 * ones, because Java would encode them with the locale.
	 */
	public static void setVariables(ProcessBuilder program, Map<String, String> wanted) {
		program.environment().keySet().removeIf((name) -> !wanted.containsKey(name));
		wanted.forEach((name, value) -> {
			if (!value.equals(System.getenv(name))) {
				if (!canEncode(value)) {
					throw new CommandException(ExitStatus.USAGE,
							"This shell's locale would damage the variable " + name + ": " + ADVICE);
				}
				program.environment().put(name, value);
			}
		});
	}

	public static String explain(InvalidPathException ex) {
		return "The path " + ex.getInput() + " cannot be used: " + (canEncode(ex.getInput()) ? ex.getReason() : ADVICE);
	}

	private static boolean canEncode(String text) {
		return CliEnvironment.IS_WINDOWS
				|| Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8)
					.newEncoder()
					.canEncode(text);
	}

}
