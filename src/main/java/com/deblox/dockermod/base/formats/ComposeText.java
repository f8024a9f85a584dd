package com.deblox.dockermod.base.formats;

import java.util.LinkedHashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/**
 * Reads the strings of {@code docker compose config}, in which each {@code $} is doubled.
 */
public final class ComposeText {

	private ComposeText() {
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
