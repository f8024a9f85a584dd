package com.deblox.dockermod.features.overlay;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces the endpoint of a container that does not run. The daemon ignores the settings
 * in a second connect, so the container must leave the network first.
 * <p>
 * Meanwhile, the container is in a <em>placeholder</em>: a network that does not exist.
 * The daemon stores such an endpoint, and starts no container that has one. So no start
 * succeeds without the real network, even if this node dies between the two steps.
 *
 * @param id the id of the container
 */
record Reconnection(EngineClient client, NodeName self, String id) {

	/**
	 * The prefix of a placeholder. Users see it in the daemon's error if they start such
	 * a container.
	 */
	private static final String PLACEHOLDER = "dockermod-interrupted-start.";

	/** The daemon accepts a chosen MAC address only at the create. */
	static boolean isPossible(JsonNode endpoint) {
		return endpoint.path("MacAddress").asString("").isEmpty();
	}

	void replace(String network, ObjectNode endpoint) {
		post(placeholder(network), "connect", body().set("EndpointConfig", endpoint.objectNode()));
		post(network, "disconnect", body());
		this.client.onRefusal((request, answer) -> lost(network, answer.errorMessage()))
			.post(DockerPath.of("networks", network, "connect"), body().set("EndpointConfig", endpoint));
		post(placeholder(network), "disconnect", body());
	}

	/**
	 * Removes a placeholder that is left, if the container has the real network. It never
	 * connects the container, because a user could forge a placeholder to get into
	 * another network.
	 * @param endpoints the inspected networks of the container, which lose the
	 * placeholder
	 * @throws EngineException if the container lacks the real network
	 */
	void finish(JsonNode endpoints) {
		String prefix = placeholder("");
		for (String name : endpoints.propertyNames().stream().filter((one) -> one.startsWith(prefix)).toList()) {
			String network = name.substring(prefix.length());
			if (!endpoints.has(network)) {
				throw lost(network, "its first start was interrupted");
			}
			post(name, "disconnect", body());
			((ObjectNode) endpoints).remove(name);
		}
	}

	/**
	 * Returns the name of a placeholder. It contains the container's id, so nobody can
	 * create such a network in advance.
	 */
	private String placeholder(String network) {
		return PLACEHOLDER + this.id + "." + network;
	}

	private EngineException lost(String network, String reason) {
		return new EngineException(ErrorCode.CONFLICT, this.self, "The container is no longer in the network " + network
				+ " (" + reason + "): remove it, and create it again");
	}

	private void post(String network, String verb, ObjectNode body) {
		this.client.post(DockerPath.of("networks", network, verb), body);
	}

	private ObjectNode body() {
		return JsonNodeFactory.instance.objectNode().put("Container", this.id);
	}

}
