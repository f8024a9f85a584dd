package com.deblox.dockermod.base.formats;

import java.util.Map;
import java.util.Optional;

import tools.jackson.databind.JsonNode;

/**
 * A read-only view of a volume in the output of {@code docker compose config}.
 *
 * @param key its name in the file
 * @param json its settings, or a missing node if the project has no such volume
 */
public record ComposeVolume(String key, JsonNode json) {

	public static ComposeVolume of(JsonNode model, String key) {
		return new ComposeVolume(key, model.path("volumes").path(key));
	}

	/** Returns its name in Docker, or an empty string. */
	public String name() {
		return ComposeText.of(this.json.path("name"));
	}

	public boolean isCreatedByCompose() {
		return this.json.isObject() && !this.json.path("external").asBoolean(false);
	}

	public String driver() {
		return this.json.path("driver").asString("local");
	}

	public Map<String, String> options() {
		return ComposeText.mapOf(this.json.path("driver_opts"));
	}

	public Map<String, String> labels() {
		return ComposeText.mapOf(this.json.path("labels"));
	}

	public boolean isTmpfs() {
		return "tmpfs".equals(options().get("type"));
	}

	/** Returns the folder of the host for which it stands, if it does. */
	public Optional<String> folder() {
		return options().getOrDefault("o", "").contains("bind") ? Optional.of(options().getOrDefault("device", ""))
				: Optional.empty();
	}

}
