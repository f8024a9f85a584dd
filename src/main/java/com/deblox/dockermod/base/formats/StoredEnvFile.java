package com.deblox.dockermod.base.formats;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * An env file that only compose gets, on the client and on the node. It has a
 * {@link SecretPlaceholder} for each secret.
 */
public final class StoredEnvFile {

	private static final int LONGEST_NAME = 200;

	private StoredEnvFile() {
	}

	/** Whether a text is a clean path from the folder of a project. */
	public static boolean isName(String path) {
		return path.length() <= LONGEST_NAME
				&& path.matches("(\\.\\./){0,20}((?!\\.\\.?/)[\\w.-]+/)*(?!\\.\\.?$)[\\w.-]+");
	}

	/**
	 * Writes variables as an env file.
	 */
	public static String textOf(Map<String, String> variables) {
		return variables.entrySet()
			.stream()
			.filter((variable) -> variable.getKey().matches("\\w+"))
			.map((variable) -> variable.getKey() + "=\""
					+ variable.getValue().replaceAll("[\\\\\"$]", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r")
					+ "\"\n")
			.collect(Collectors.joining());
	}

}
