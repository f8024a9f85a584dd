package com.deblox.dockermod.core.placement;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.routing.FanOut;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.routing.Resolver;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Sends the requests of the filters to the daemons, for one order. Each request has a
 * deadline of its own.
 *
 * @param index knows the owners of containers
 */
record DaemonQueries(FanOut fanOut, OperationDeadlines deadlines, CreateOrder order, ContainerIndex index) {

	/**
	 * Also shows what belongs to others, so the client must not see the response.
	 */
	EngineRequest privileged(DockerPath path) {
		return request(path, this.order.context().privileged());
	}

	private EngineRequest request(DockerPath path, RequestContext context) {
		return EngineRequest.of("GET", path, context, this.deadlines.quick());
	}

	/**
	 * Shows what the client may see. Waits for slow daemons only if no other one has what
	 * the order needs.
	 */
	List<NodeResponse> get(List<Node> nodes, DockerPath path) {
		return find(nodes, request(path, this.order.context()));
	}

	/**
	 * Like {@link #get}, but also shows what belongs to others, so the client must not
	 * see the response.
	 */
	List<NodeResponse> getPrivileged(List<Node> nodes, DockerPath path) {
		return find(nodes, privileged(path));
	}

	private List<NodeResponse> find(List<Node> nodes, EngineRequest request) {
		return this.fanOut.find(nodes.stream().map(Node::name).toList(), request,
				(this.order.asked() != null) ? this.deadlines.waiting() : null);
	}

	/**
	 * Returns the networks of the order that do not span hosts. For users, the networks
	 * of others do not exist.
	 */
	Set<String> networks(List<Node> nodes, Set<String> overlays) {
		Set<String> networks = new LinkedHashSet<>(this.order.networks());
		networks.removeAll(overlays);
		if (!this.order.caller().isAdmin()) {
			networks.removeIf(
					(name) -> get(nodes, DockerPath.of("networks", name)).stream().allMatch(NodeResponse::isError));
		}
		return networks;
	}

	/** Whether the index is stale: the daemon does not have the container any more. */
	boolean lacks(Resolver.Location location) {
		DockerPath path = DockerPath.of("containers", location.reference(), "json");
		return this.fanOut.askOne(location.node(), request(path, this.order.context())).status() == 404;
	}

	/** Whether a container uses {@code host-gateway}, or its daemon does not tell. */
	boolean mayUseHostGateway(ContainerEntry container) {
		NodeResponse response = this.fanOut.askOne(container.node(),
				privileged(DockerPath.of("containers", container.id(), "json")));
		JsonNode json = response.json();
		return (json != null) ? new ContainerDetails(json).settings().usesHostGateway() : response.status() != 404;
	}

	/**
	 * Finds the nodes that have a volume.
	 * @throws EngineException if no node has it, and one that does not answer may have it
	 */
	Set<NodeName> nodesOfVolume(List<Node> nodes, String volume) {
		Set<NodeName> found = new TreeSet<>();
		NodeResponse.Failed missing = null;
		for (NodeResponse response : get(nodes, DockerPath.of("volumes", volume))) {
			if (response instanceof NodeResponse.Failed failed) {
				missing = failed;
			}
			else if (!response.isError() && response.node() != null) {
				found.add(response.node());
			}
		}
		if (found.isEmpty() && missing != null) {
			throw new EngineException(
					ErrorCode.NOT_ALL_ASKED, missing.node(), "No node that answered has the volume " + volume + ", and "
							+ missing.node() + " may have it: wait until that node is back, or unregister it",
					missing.failure());
		}
		return found;
	}

	/**
	 * Lists the running containers of each node, of all owners, without those that the
	 * order replaces. Nodes that did not answer are missing.
	 * @param filters Docker's filters, or {@code null} for all containers
	 */
	Map<NodeName, List<JsonNode>> runningContainers(List<Node> nodes, @Nullable String filters) {
		Map<NodeName, List<JsonNode>> running = new HashMap<>();
		for (NodeResponse response : getPrivileged(nodes,
				DockerPath.of("containers", "json").with("filters", filters))) {
			NodeName node = response.node();
			JsonNode containers = response.json();
			if (node != null && containers != null) {
				running.put(node, containers.valueStream().filter((container) -> !isReplaced(container)).toList());
			}
		}
		return running;
	}

	private boolean isReplaced(JsonNode container) {
		return ComposeProject.replaces(this.order.spec(), container) && isOfCaller(container);
	}

	/**
	 * Whether a listed container belongs to the user, so that a message may name it.
	 */
	boolean isOfCaller(JsonNode container) {
		if (this.order.caller().isAdmin()) {
			return true;
		}
		return this.index.byId(new ContainerSummary(container).id())
			.stream()
			.anyMatch((entry) -> this.order.caller().owns(entry.owner()));
	}

}
