package com.deblox.dockermod.cli;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The arguments and the variables of this process, as they were typed. Java decodes them
 * with the locale, so it loses all text outside ASCII if there is none. Linux still has
 * the bytes in {@code /proc}. On macOS, Java always uses UTF-8.
 */
public final class ProcessText {

	/** What Java makes of a byte that it cannot decode. */
	private static final String LOST = "\uFFFD";

	private static final String ADVICE = "set LC_ALL to a locale with its encoding that 'locale -a' lists, such as C.UTF-8";

	private ProcessText() {
	}

	/** Returns the arguments of {@code main}, and fails if one of them stays damaged. */
	public static String[] arguments(String... decoded) {
		String[] typed = decoded.clone();
		for (int i = 0; i < typed.length; i++) {
			if (typed[i].contains(LOST)) {
				List<String> all = read("cmdline");
				int at = all.size() - typed.length + i;
				String whole = (at >= 0) ? repair(typed[i], all.get(at)) : null;
				if (whole == null) {
					throw new CommandException(ExitStatus.USAGE,
							"The argument " + (i + 1) + " is no text in this shell's locale: " + ADVICE);
				}
				typed[i] = whole;
			}
		}
		return typed;
	}

	static Map<String, String> variables() {
		Map<String, String> typed = new HashMap<>(System.getenv());
		for (Map.Entry<String, String> variable : typed.entrySet()) {
			if (variable.getValue().contains(LOST)) {
				String start = variable.getKey() + "=";
				read("environ").stream()
					.filter((entry) -> entry.startsWith(start))
					.findFirst()
					.map((entry) -> repair(variable.getValue(), entry.substring(start.length())))
					.ifPresent(variable::setValue);
			}
		}
		return typed;
	}

	/**
	 * Gives a new program exactly these variables. It inherits the bytes of the unchanged
	 * ones, because Java would encode them with the locale.
	 */
	public static void setVariables(ProcessBuilder program, Map<String, String> wanted) {
		Map<String, String> own = variables();
		program.environment().keySet().removeIf((name) -> !wanted.containsKey(name));
		wanted.forEach((name, value) -> {
			if (!value.equals(own.get(name))) {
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

	/** Returns {@code null} unless the bytes are UTF-8, and those of the damaged text. */
	private static @Nullable String repair(String damaged, String bytes) {
		byte[] raw = bytes.getBytes(StandardCharsets.ISO_8859_1);
		String text = new String(raw, StandardCharsets.UTF_8);
		boolean isSame = text.replaceAll("\\P{ASCII}", "").equals(damaged.replaceAll("\\P{ASCII}", ""));
		return (isSame && Arrays.equals(raw, text.getBytes(StandardCharsets.UTF_8))) ? text : null;
	}

	/**
	 * Returns the entries of a file in {@code /proc}, with one character for each byte.
	 */
	private static List<String> read(String file) {
		try {
			List<String> parts = List
				.of(Files.readString(Path.of("/proc/self", file), StandardCharsets.ISO_8859_1).split("\0", -1));
			return parts.subList(0, parts.size() - 1);
		}
		catch (IOException ex) {
			return List.of();
		}
	}

}
