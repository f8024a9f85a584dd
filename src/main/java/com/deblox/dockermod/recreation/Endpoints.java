package com.deblox.dockermod.recreation;

import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The networks of a new container beside its first one. Older daemons accept only one
 * when they create a container.
 *
 * @param others the endpoints by the names of their networks
 */
public record Endpoints(ObjectNode others) {

	/**
	 * Leaves only the first network in a spec.
	 * @param spec the spec
	 * @return the other networks
	 */
	public static Endpoints takeFrom(ObjectNode spec) {
		ObjectNode others = JsonNodeFactory.instance.objectNode();
		if (spec.path("NetworkingConfig").path("EndpointsConfig") instanceof ObjectNode endpoints) {
			String mode = spec.path("HostConfig").path("NetworkMode").asString("");
			String first = mode.equals("default") || mode.isEmpty() ? "bridge" : mode;
			for (Map.Entry<String, JsonNode> endpoint : endpoints.deepCopy().properties()) {
				boolean isFirst = endpoint.getKey().equals(first);
				if (!isFirst) {
					others.set(endpoint.getKey(), endpoint.getValue());
				}
				if (!isFirst || endpoint.getValue().isEmpty()) {
					endpoints.remove(endpoint.getKey());
				}
			}
		}
		return new Endpoints(others);
	}

	public void connectOthers(String container, Containers containers) {
		this.others.properties()
			.forEach((endpoint) -> containers.connect(container, endpoint.getKey(), endpoint.getValue()));
	}

}
