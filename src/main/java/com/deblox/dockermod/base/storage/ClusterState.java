package com.deblox.dockermod.base.storage;

import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;

/**
 * A part of what a cluster needs back after the loss of all its hosts. Each bean of this
 * type is in the backup of the cluster. Its name and its JSON are stored formats.
 */
public interface ClusterState {

	String name();

	JsonNode save();

	/** Throws if this cluster must get no part of the backup. It changes nothing. */
	default void check(JsonNode saved) {
	}

	/**
	 * Adds what was saved, and keeps what has changed since, so it can be repeated.
	 * @param lacks gets what a running node cannot take, with the fix
	 */
	void restore(JsonNode saved, Consumer<String> lacks);

}
