package com.deblox.dockermod.core.recreation;

import java.util.Map;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.DockerPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The networks of a new container other than its first one. Older daemons accept only one
 * when they create a container.
 *
 * @param others the endpoints by the names of their networks
 */
record NetworkEndpoints(ObjectNode others) {

	/** Leaves only the first network in a spec, and returns the others. */
	static NetworkEndpoints takeFrom(ObjectNode spec) {
		ObjectNode others = JsonNodeFactory.instance.objectNode();
		CreateRequest request = new CreateRequest(spec);
		if (request.endpoints() instanceof ObjectNode endpoints) {
			String mode = request.settings().networkMode();
			String first = mode.equals("default") || mode.isEmpty() ? "bridge" : mode;
			for (Map.Entry<String, JsonNode> endpoint : endpoints.deepCopy().properties()) {
				boolean isFirst = endpoint.getKey().equals(first);
				// a daemon forgets the MAC address of an endpoint that is connected
				// before the start
				boolean isLater = !isFirst && !endpoint.getValue().has(CreateSpec.MAC_ADDRESS);
				if (isLater) {
					others.set(endpoint.getKey(), endpoint.getValue());
					endpoints.remove(endpoint.getKey());
				}
			}
			// a daemon adds the first network itself only if the request has no endpoint
			if (endpoints.valueStream().allMatch(JsonNode::isEmpty)) {
				endpoints.removeAll();
			}
		}
		return new NetworkEndpoints(others);
	}

	void connectOthers(String container, EngineClient client) {
		this.others.properties()
			.forEach((endpoint) -> client.post(DockerPath.of("networks", endpoint.getKey(), "connect"),
					this.others.objectNode().put("Container", container).set("EndpointConfig", endpoint.getValue())));
	}

}
