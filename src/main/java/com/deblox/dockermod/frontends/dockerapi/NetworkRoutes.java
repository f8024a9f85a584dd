package com.deblox.dockermod.frontends.dockerapi;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.provisioning.OverlayPlanner;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.NetworkUse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The routes of networks. A network has the same id on all nodes that have it.
 */
final class NetworkRoutes {

	private static final String CONTAINERS = "Containers";

	private static final String NODES = "Nodes";

	/** Compose warns about labels of a network that are not in its file. */
	private static final List<String> HIDDEN_LABELS = List.of(Labels.NETWORK_ID, Labels.HOME);

	/**
	 * The time between two checks of nodes that were unavailable when a network was
	 * removed.
	 */
	private static final Duration MISSING_INTERVAL = Duration.ofSeconds(2);

	private final ClusterRequests requests;

	private final Cluster cluster;

	private final NetworkUse use;

	private final Locations locations;

	private final Engine holder;

	private final NetworkNames names;

	private final NetworkSupply supply;

	private final ProjectDirectory projects;

	NetworkRoutes(ClusterRequests requests, NetworkUse use, Locations locations, OverlayPlanner overlays,
			ProjectDirectory projects) {
		this.projects = projects;
		this.supply = new NetworkSupply(requests.cluster()::executeOn, use, requests.quick(), overlays);
		this.requests = requests;
		this.cluster = requests.cluster();
		this.use = use;
		this.locations = locations;
		this.holder = new ResourceHolders(requests).one((path) -> List.of(NetworkNames.path(path.segments().get(1))));
		this.names = new NetworkNames(requests, use);
	}

	Map<String, Engine> handlers() {
		Engine connect = new NetworkConnect(this.requests, this.names, this.use, this.supply);
		return Map.of("GET /networks", this::list, "POST /networks/prune",
				new ProjectFilter(this.locations, this.cluster.self())
					.prune(new NetworkPrune(this.requests, this.use, this.projects, Clock.systemUTC()), this.requests),
				"POST /networks/create", new NetworkCreate(this.requests, this.supply, this.locations),
				"GET /networks/{id}", this::inspect, "POST /networks/{id}/connect", connect,
				"POST /networks/{id}/disconnect", connect, "DELETE /networks/{id}", new NetworkRemoval(this.names,
						this.locations, new PendingNetworkRemovals(this.requests, MISSING_INTERVAL)));
	}

	private EngineResponse list(EngineRequest request) {
		Locations.ProjectCopy copy = new ProjectFilter(this.locations, this.cluster.self()).of(request);
		return new ResponseMerger(this.cluster).merge(request, (parts) -> mergeLists(
				parts.stream().filter((part) -> copy == null || part.node().equals(copy.home())).toList()));
	}

	/** One row for each id. It is the row of this node, if this node has the network. */
	private JsonNode mergeLists(List<ResponseMerger.Part<JsonNode>> parts) {
		Map<String, ObjectNode> rows = new LinkedHashMap<>();
		for (ResponseMerger.Part<JsonNode> part : parts) {
			for (JsonNode item : part.content()) {
				if (item instanceof ObjectNode row) {
					String id = new NetworkDetails(row).id();
					ObjectNode first = rows.putIfAbsent(id, row);
					if (first == null) {
						hideInternals(row);
						row.putArray(NODES).add(part.node().value());
					}
					else if (part.node().equals(this.cluster.self())) {
						hideInternals(row);
						row.set(NODES, first.withArray(NODES).add(part.node().value()));
						rows.put(id, row);
					}
					else {
						first.withArray(NODES).add(part.node().value());
					}
				}
			}
		}
		List<ObjectNode> usedFirst = new ArrayList<>(rows.values());
		Set<String> names = new HashSet<>();
		if (!usedFirst.stream().allMatch((row) -> names.add(new NetworkDetails(row).exactName()))) {
			usedFirst.sort(Comparator.comparing(this::isUnused));
		}
		return JsonNodeFactory.instance.arrayNode().addAll(usedFirst);
	}

	/**
	 * Used to sort unused networks last, because clients take the first network of a
	 * name. A node that was lost while a network was removed and created again still has
	 * the old one.
	 */
	private boolean isUnused(ObjectNode row) {
		Set<NodeName> users = this.use.users(new NetworkDetails(row).exactName());
		return row.path(NODES).valueStream().noneMatch((node) -> users.contains(new NodeName(node.asString(""))));
	}

	private static void hideInternals(ObjectNode network) {
		Overlay overlay = Overlay.of(network);
		if (overlay != null) {
			overlay.showWhole(network);
		}
		if (network.get("Labels") instanceof ObjectNode labels) {
			labels.remove(HIDDEN_LABELS);
		}
	}

	/** Shows the containers of all nodes in the network. */
	private EngineResponse inspect(EngineRequest request) {
		if (ClusterRequests.namesNode(request)) {
			return inspectOn(request);
		}
		String reference = request.path().segments().get(1);
		NetworkUse.MissingNetwork missing = this.use.missing(reference, request.caller());
		return (missing != null) ? show(missing)
				: inspectOn(request.withNode(this.use.nearestHolder(reference, this.cluster.self())));
	}

	/** Its containers are unknown until a node that has it is back. */
	private EngineResponse show(NetworkUse.MissingNetwork missing) {
		ObjectNode network = missing.definition().json();
		network.putObject(CONTAINERS);
		hideInternals(network);
		return ResponseMerger.withIncomplete(EngineResponse.json(this.cluster.self(), network),
				this.requests.nodesDown());
	}

	private EngineResponse inspectOn(EngineRequest request) {
		EngineResponse response = this.holder.execute(request);
		if (response.status() != 200 || request.method().equals("HEAD")) {
			return response;
		}
		List<NodeResponse> errors = new ArrayList<>();
		EngineResponse complete = DaemonJson.change(response, (network) -> {
			if (!ClusterRequests.namesNode(request)) {
				errors.addAll(addContainers(network, response.node(), request));
			}
			hideInternals(network);
		});
		return ResponseMerger.withIncomplete(complete, ResponseMerger.describe(errors));
	}

	/**
	 * Adds the containers of the other nodes that use the network.
	 * @return the errors of these nodes
	 */
	private List<NodeResponse> addContainers(ObjectNode network, NodeName node, EngineRequest request) {
		String name = new NetworkDetails(network).exactName();
		boolean isOnEachDaemon = ContainerEntry.PREDEFINED_NETWORKS.contains(name);
		Set<NodeName> users = this.use.users(name);
		if (!isOnEachDaemon && !new NetworkDetails(network).hasLabel(Labels.NETWORK_ID)) {
			// it was created directly at the daemon: other hosts have their own
			return List.of();
		}
		List<NodeName> others = registeredBut(node).filter((other) -> isOnEachDaemon || users.contains(other)).toList();
		EngineRequest show = this.requests.create("GET", NetworkNames.path(name), request)
			.withDeadline(request.deadline());
		List<NodeResponse> errors = new ArrayList<>();
		boolean isInUse = users.contains(node);
		for (NodeResponse response : others.isEmpty() ? List.<NodeResponse>of()
				: this.cluster.executeOn(others, show)) {
			JsonNode shown = response.json();
			boolean isSame = shown != null && shown.path("Id").equals(network.path("Id"));
			if (!(shown instanceof ObjectNode other)) {
				errors.add(response);
			}
			else if (!isInUse && !isOnEachDaemon && (isSame || isNamed(request, name))) {
				// show the network of a node that uses it: that one has the containers'
				// addresses, and this node's may be stale
				network.removeAll();
				network.setAll(other);
				isInUse = true;
			}
			else if (isSame) {
				for (Map.Entry<String, JsonNode> container : other.path(CONTAINERS).properties()) {
					network.withObject(CONTAINERS).set(container.getKey(), container.getValue());
				}
			}
		}
		return errors;
	}

	private Stream<NodeName> registeredBut(NodeName node) {
		return this.cluster.nodes()
			.stream()
			.filter(Node::registered)
			.map(Node::name)
			.filter((name) -> !name.equals(node));
	}

	private static boolean isNamed(EngineRequest request, String name) {
		return request.path().segments().get(1).equals(name);
	}

}
