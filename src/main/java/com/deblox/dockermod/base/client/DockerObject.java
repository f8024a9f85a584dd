package com.deblox.dockermod.base.client;

import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;

/**
 * A view of the JSON in which a daemon describes an object. It copies nothing, so unknown
 * fields survive, and it shows each change of the tree. A missing text is an empty
 * string.
 */
public interface DockerObject {

	JsonNode json();

	/** Reads the id, the name and the labels of any answer or request that has them. */
	static DockerObject of(JsonNode json) {
		return () -> json;
	}

	default String id() {
		return idOr("");
	}

	/** The other names of a listed container are links from other containers. */
	default String name() {
		return Stream.concat(Stream.of(json().path("Name")), json().path("Names").valueStream())
			.map((name) -> DockerFormat.withoutSlash(name.asString("")))
			.filter((name) -> !name.isEmpty() && !name.contains("/"))
			.findFirst()
			.orElse("");
	}

	default JsonNode labels() {
		return json().path("Labels");
	}

	default String label(String name) {
		return labels().path(name).asString("");
	}

	default boolean hasLabel(String name) {
		return labels().has(name);
	}

	/** Returns the field as it is. The name of a network or a volume can have slashes. */
	default String exactName() {
		return json().path("Name").asString("");
	}

	/** Returns the id, or the fallback if the daemon has sent none. */
	default String idOr(String fallback) {
		return json().path("Id").asString(fallback);
	}

	/** Returns the time of the creation as the daemon has written it. */
	default String createdText() {
		return json().path("Created").asString("");
	}

}
