package com.deblox.dockermod.cli.logs;

import tools.jackson.databind.JsonNode;

/**
 * A container whose log is read.
 *
 * @param name {@code node/name}
 */
record LogSource(String node, String name, String id) {

	/** Reads a container of the index, or the one that a line of the logs names. */
	static LogSource of(JsonNode json) {
		String node = json.path("dockerInstance").asString("");
		return new LogSource(node, node + "/" + json.path("name").asString(""), json.path("containerId").asString(""));
	}

	/** Includes the node, because a cloned host has the container ids of its original. */
	String reference() {
		return this.node.isEmpty() ? this.id : this.node + "/" + this.id;
	}

}
