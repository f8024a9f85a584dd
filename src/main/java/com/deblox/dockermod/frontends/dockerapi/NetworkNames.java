package com.deblox.dockermod.frontends.dockerapi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.routing.NetworkUse;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces the id of a network by its name. Placement and the shared index know networks
 * by their names.
 */
record NetworkNames(ClusterRequests requests, NetworkUse use) {

	/** Replaces the ids in the spec of a container. */
	void inSpec(ObjectNode spec, EngineRequest request) {
		// clients name the same network as mode and as endpoint
		Map<String, String> names = new HashMap<>();
		CreateRequest create = new CreateRequest(spec);
		if (create.settings().json() instanceof ObjectNode host) {
			String mode = create.settings().networkMode();
			String name = names.computeIfAbsent(mode, (reference) -> nameOf(reference, request));
			if (!name.equals(mode)) {
				host.put("NetworkMode", name);
			}
		}
		if (create.endpoints() instanceof ObjectNode endpoints) {
			for (Map.Entry<String, JsonNode> endpoint : List.copyOf(endpoints.properties())) {
				String name = names.computeIfAbsent(endpoint.getKey(), (reference) -> nameOf(reference, request));
				if (!name.equals(endpoint.getKey())) {
					endpoints.remove(endpoint.getKey());
					endpoints.set(name, endpoint.getValue());
				}
			}
		}
	}

	/** Replaces the id in a query parameter. */
	EngineRequest inParameter(String parameter, EngineRequest request) {
		String reference = request.path().parameter(parameter);
		String name = (reference != null) ? nameOf(reference, request) : null;
		return (name == null || name.equals(reference)) ? request
				: request.withPath(request.path().without(parameter).with(parameter, name));
	}

	/** Searches only for a reference that can be an id. */
	private String nameOf(String reference, EngineRequest request) {
		Network network = DockerFormat.isIdOrBeginning(reference) ? find(reference, request) : null;
		return (network != null) ? network.name() : reference;
	}

	/**
	 * Finds a network.
	 * @param reference its name or id
	 * @param request the request of the client, to the node that it is connected to
	 * @return the network, or {@code null} if no node has it
	 */
	@Nullable Network find(String reference, EngineRequest request) {
		NetworkUse.MissingNetwork missing = this.use.missing(reference, request.caller());
		if (missing != null) {
			return new Network(missing.nodes().iterator().next(), missing.definition().name(),
					missing.definition().json());
		}
		NodeName asked = (request.node() != null) ? request.node() : this.requests.cluster().self();
		ResourceHolders.Found found = new ResourceHolders(this.requests).find(List.of(path(reference)),
				request.withNode(this.use.nearestHolder(reference, asked)));
		NodeName node = found.node();
		if (node == null) {
			return null;
		}
		try {
			JsonNode inspected = DaemonJson.read(found.shown());
			return new Network(node, inspected.path("Name").asString(reference), inspected);
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(node, ex);
		}
	}

	/** The path that inspects a network. */
	static DockerPath path(String reference) {
		return DockerPath.of("networks", reference);
	}

	/**
	 * A network, and a node that has it.
	 *
	 * @param inspected the response of that node's daemon
	 */
	record Network(NodeName node, String name, JsonNode inspected) {

		/** The id, the same on all nodes. */
		String id() {
			return DockerObject.of(this.inspected).idOr(this.name);
		}

	}

}
