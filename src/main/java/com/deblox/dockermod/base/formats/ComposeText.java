package com.deblox.dockermod.base.formats;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

/**
 * Reads and writes the strings of {@code docker compose config}, in which each {@code $}
 * is doubled.
 */
public final class ComposeText {

	/**
	 * Compose reads the JSON as YAML, which refuses or changes these characters unless
	 * they are escaped.
	 */
	private static final Pattern NOT_YAML = Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029\\ufeff\\ufffe\\uffff]");

	private ComposeText() {
	}

	/** Returns a JSON document that compose can read. */
	public static String asYaml(String json) {
		return NOT_YAML.matcher(json).replaceAll((found) -> String.format("\\\\u%04x", (int) found.group().charAt(0)));
	}

	/** Returns the text that a container gets, or an empty one for a missing value. */
	public static String of(JsonNode value) {
		return value.asString("").replace("$$", "$");
	}

	/** Reads the values of an object, in its order. */
	static Map<String, String> mapOf(JsonNode object) {
		Map<String, String> texts = new LinkedHashMap<>();
		object.forEachEntry((key, value) -> texts.put(key, of(value)));
		return texts;
	}

}
