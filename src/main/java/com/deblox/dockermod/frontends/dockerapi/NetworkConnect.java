package com.deblox.dockermod.frontends.dockerapi;

import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.routing.NetworkUse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Connects or disconnects a container on its node. That node gets the network first, if
 * it lacks it.
 *
 * @param use knows the nodes with containers in a network
 * @param supply brings a network to a node
 */
record NetworkConnect(ClusterRequests requests, NetworkNames names, NetworkUse use,
		NetworkSupply supply) implements Engine {

	private static final String CONTAINER = "Container";

	@Override
	public EngineResponse execute(EngineRequest request) {
		EngineRequest addressed = this.requests.toNode(request);
		ObjectNode body = (DaemonJson.readBody(request) instanceof ObjectNode object) ? object : null;
		String reference = (body != null) ? body.path(CONTAINER).asString("") : "";
		NetworkNames.Network network = this.names.find(request.path().segments().get(1), addressed);
		if (body == null || reference.isEmpty() || network == null) {
			return this.requests.cluster().execute(addressed);
		}
		String operation = request.path().segments().getLast();
		DockerPath path = DockerPath.of("networks", network.name(), operation).withVersion(request.path().version());
		ClusterRequests.Container container;
		try {
			container = this.requests.inspect(reference, request);
		}
		catch (EngineException ex) {
			if (ex.errorCode() == ErrorCode.NOT_FOUND && operation.equals("disconnect")
					&& body.path("Force").asBoolean(false)) {
				return disconnectRemains(request.withPath(path));
			}
			throw ex;
		}
		if (operation.equals("connect")) {
			checkReach(network, reference, container.node(), request);
			this.supply.ensure(network.name(), container.node(), network.inspected(), request.context());
		}
		body.put(CONTAINER, container.id());
		EngineResponse response = this.requests.cluster()
			.execute(request.withPath(path).withBody(DaemonJson.write(body)).withNode(container.node()));
		if (!response.isError()) {
			this.use.follow(container.id(), network.name(), operation.equals("connect"));
		}
		return response;
	}

	/**
	 * Refuses to connect a container to a bridge network whose containers are on other
	 * hosts. A bridge is local to its host, so a second one of the same name would reach
	 * nobody. The container cannot move to the others instead: no daemon creates one with
	 * a given id, and the client has the id already.
	 */
	private void checkReach(NetworkNames.Network network, String container, NodeName node, EngineRequest request) {
		List<String> hosts = this.use.users(network.name()).stream().map(NodeName::value).sorted().toList();
		if (hosts.isEmpty() || hosts.contains(node.value()) || Overlay.of(network.inspected()) != null
				|| !new NetworkDetails(network.inspected()).driver().equals("bridge")
				|| hasOwn(node, network, request)) {
			return;
		}
		throw new EngineException(ErrorCode.CONFLICT, node,
				"The container " + container + " is on " + node + ", and the containers of the network "
						+ network.name() + " are on " + String.join(", ", hosts)
						+ ", so it would reach none of them: create the container with --network " + network.name()
						+ " or with -e constraint:node==" + hosts.getFirst() + ", or create the network with --label "
						+ Labels.PLACEMENT + "=spread");
	}

	/**
	 * Whether a host has a network of the name that somebody created directly at its
	 * daemon. A copy of the cluster's network has its id as a label.
	 */
	private boolean hasOwn(NodeName node, NetworkNames.Network network, EngineRequest request) {
		EngineRequest inspect = this.requests.create("GET", NetworkNames.path(network.name()), request);
		NodeResponse response = this.requests.cluster().executeOn(List.of(node), inspect).getFirst();
		JsonNode there = response.json();
		return (there != null) ? !new NetworkDetails(there).hasLabel(Labels.NETWORK_ID) : response.status() != 404;
	}

	/**
	 * After a crash, a daemon can have the endpoint of a container that no longer exists.
	 */
	private EngineResponse disconnectRemains(EngineRequest disconnect) {
		EngineResponse response = null;
		for (NodeName node : this.requests.nodesUp()) {
			if (response != null) {
				response.close();
			}
			response = this.requests.cluster().execute(disconnect.withNode(node));
			if (!response.isError()) {
				return response;
			}
		}
		return Objects.requireNonNull(response);
	}

}
