package com.deblox.dockermod.base.client;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

/**
 * A listed or inspected volume, or the request that creates one.
 */
public record VolumeDetails(JsonNode json) implements DockerObject {

	/** Returns the owner, or an empty string for the administrators. */
	public String owner() {
		return Provenance.ownerOfResource(this.json);
	}

	/** Reads the answer of {@code GET /volumes} or of {@code GET /system/df}. */
	public static List<VolumeDetails> allOf(JsonNode answer) {
		return answer.path("Volumes").valueStream().map(VolumeDetails::new).toList();
	}

	public String driver() {
		return this.json.path("Driver").asString("");
	}

	public JsonNode options() {
		return this.json.path("Options");
	}

	public Map<String, String> optionTexts() {
		return options().propertyStream()
			.collect(Collectors.toMap(Map.Entry::getKey, (one) -> one.getValue().asString()));
	}

	public String option(String name) {
		return options().path(name).asString("");
	}

	/** Whether its driver shows it to all hosts. */
	public boolean isGlobal() {
		return this.json.path("Scope").asString("").equals("global");
	}

	public String mountpoint() {
		return this.json.path("Mountpoint").asString("");
	}

}
