package com.deblox.dockermod.base.linux;

/**
 * Quotes a text as one word of a POSIX shell.
 */
public final class ShellWord {

	/** Stands for a single quote inside the quotes. */
	public static final String QUOTE = "'\\''";

	private ShellWord() {
	}

	public static String quote(String text) {
		return "'" + text.replace("'", QUOTE) + "'";
	}

}
