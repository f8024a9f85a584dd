package com.deblox.dockermod.base.labels;

import java.util.regex.Pattern;

import com.deblox.dockermod.base.formats.DockerFormat;

/**
 * The names of the two containers during a recreation or a move. They show how far it
 * got, also after a crash.
 */
public enum TemporaryName {

	/** The new container, until it gets the name of the old one. */
	NEW(".dockermod-new"),

	/** The old container, while it is not decided whether the new one stays. */
	OLD(".dockermod-old"),

	/** The old container, when only its removal is left. */
	DONE(".dockermod-done"),

	/** The old container of a move, from its stop until its removal. */
	MOVED(".dockermod-moved");

	private static final Pattern OLD_ID = Pattern.compile("^[0-9a-f]{12}_");

	private static final String RETIRED = ".old-";

	private static final Pattern RETIRED_SUFFIX = Pattern.compile(Pattern.quote(RETIRED) + "[0-9a-f]{12}$");

	private final String suffix;

	TemporaryName(String suffix) {
		this.suffix = suffix;
	}

	/**
	 * Appends this suffix to a container's name.
	 */
	public String of(String name) {
		return name + this.suffix;
	}

	/**
	 * Removes the suffix from a temporary name. Any other name stays as it is.
	 */
	public static String original(String name) {
		for (TemporaryName temporary : values()) {
			if (name.endsWith(temporary.suffix)) {
				return name.substring(0, name.length() - temporary.suffix.length());
			}
		}
		return name;
	}

	/**
	 * Removes the old short id that compose puts before the name of one of the two
	 * containers while it replaces one.
	 */
	public static String withoutComposePrefix(String name) {
		return OLD_ID.matcher(name).replaceFirst("");
	}

	public static boolean hasComposePrefix(String name) {
		return OLD_ID.matcher(name).find();
	}

	/**
	 * Returns the name that a deploy gives to a container that it replaces or removes.
	 */
	public static String retired(String name, String deployId) {
		return name + RETIRED + deployId.substring(0, DockerFormat.SHORT_ID);
	}

	/**
	 * Whether any deploy has given a container this name.
	 */
	public static boolean isRetired(String name) {
		return !withoutRetiredSuffix(name).equals(name);
	}

	/**
	 * Removes the suffix that a deploy gives to an old container.
	 */
	public static String withoutRetiredSuffix(String name) {
		return RETIRED_SUFFIX.matcher(name).replaceFirst("");
	}

	/** Returns the name that a container has while nothing replaces it. */
	public static String lasting(String name) {
		return withoutComposePrefix(withoutRetiredSuffix(original(name)));
	}

	/** Whether {@code dockermod run} gives such a name. */
	public static boolean isOfOneOff(String name) {
		return name.matches(".+-run-[0-9a-f]{16}");
	}

}
