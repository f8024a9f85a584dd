package com.deblox.dockermod.base.formats;

import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text that compose reads in the place of a secret's value, on the client and on the
 * node. Only the model from which compose creates containers gets the value, so no error
 * and no stored file can have it.
 */
public final class SecretPlaceholder {

	private static final String PREFIX = "dockermod-secret-";

	/** Its group is the name of the secret. */
	public static final Pattern PATTERN = Pattern.compile(PREFIX + "(\\w+)-");

	private SecretPlaceholder() {
	}

	/** Returns the variables for those of some secrets whose names allow that. */
	public static Map<String, String> variables(Collection<String> names) {
		return names.stream()
			.distinct()
			.filter((name) -> name.matches("[A-Za-z_]\\w*") && !controlsCompose(name))
			.collect(Collectors.toMap(Function.identity(), (name) -> PREFIX + name + "-"));
	}

	/** Whether a variable would change how the program compose itself works. */
	public static boolean controlsCompose(String name) {
		return name.matches("PATH|HOME|PWD|LD_(PRELOAD|LIBRARY_PATH|AUDIT)|(COMPOSE|BUILDX|BUILDKIT)_.*"
				+ "|DOCKER_(HOST|CONTEXT|CONFIG|TLS|TLS_VERIFY|CERT_PATH|API_VERSION|BUILDKIT|DEFAULT_PLATFORM|CUSTOM_HEADERS|CLI_.*)");
	}

	public static Stream<String> namesIn(String text) {
		return PATTERN.matcher(text).results().map((found) -> found.group(1));
	}

	/** Adds the cause to an error that has placeholders. */
	public static String explain(String error) {
		String names = namesIn(error).distinct().collect(Collectors.joining(" "));
		return names.isEmpty() ? error : PATTERN.matcher(error).replaceAll("\\${$1}")
				+ "\nA secret of the cluster can stand only in an environment, a command, "
				+ "a health check, a log option or a config. If others may see the value, set it in .env under another name, "
				+ "or under this one after 'dockermod secret rm " + names + "', which works while no container has it";
	}

}
