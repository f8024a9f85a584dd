package com.deblox.dockermod.base.client;

import tools.jackson.databind.JsonNode;

/**
 * One message of {@code GET /events}.
 */
public record EventDetails(JsonNode json) {

	public String type() {
		return this.json.path("Type").asString("");
	}

	public String action() {
		return this.json.path("Action").asString("");
	}

	public String actorId() {
		return this.json.path("Actor").path("ID").asString("");
	}

	public JsonNode attributes() {
		return this.json.path("Actor").path("Attributes");
	}

	public String attribute(String name) {
		return attributes().path(name).asString("");
	}

}
