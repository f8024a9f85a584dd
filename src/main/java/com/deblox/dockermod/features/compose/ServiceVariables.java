package com.deblox.dockermod.features.compose;

import java.util.HashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/** Reads the environment variables of a service in a {@link ComposeModel}. */
public final class ServiceVariables {

	private ServiceVariables() {
	}

	/** A variable without a value gets an empty one. */
	public static Map<String, String> of(JsonNode service) {
		Map<String, String> variables = new HashMap<>();
		service.path("environment")
			.forEachEntry((name, value) -> variables.put(name, value.isNull() ? "" : ComposeModel.text(value)));
		return variables;
	}

}
