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

	/**
	 * Returns the variables for some secrets, without the names that control compose
	 * itself.
	 */
	public static Map<String, String> variables(Collection<String> names) {
		return names.stream()
			.distinct()
			.filter((name) -> name.matches("(?!(COMPOSE|DOCKER|LD)_|(PATH|HOME|PWD)$)[A-Za-z_]\\w*"))
			.collect(Collectors.toMap(Function.identity(), (name) -> PREFIX + name + "-"));
	}

	public static Stream<String> namesIn(String text) {
		return PATTERN.matcher(text).results().map((found) -> found.group(1));
	}

	/** Adds the cause to an error that has a placeholder. */
	public static String explain(String error) {
		return namesIn(error).findFirst()
			.map((name) -> PATTERN.matcher(error).replaceAll("\\${$1}") + "\n" + name
					+ " is a secret of the cluster, which can stand only in an environment, a command, "
					+ "a health check, a log option or a config: if others may see its value, run 'dockermod secret rm "
					+ name + "', and set it in .env")
			.orElse(error);
	}

}
