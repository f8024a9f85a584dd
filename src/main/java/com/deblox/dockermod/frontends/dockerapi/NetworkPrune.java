package com.deblox.dockermod.frontends.dockerapi;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.PruneFilter;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.TaskNeeds;
import com.deblox.dockermod.core.routing.NetworkUse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code POST /networks/prune}: removes the networks that no container of the cluster
 * uses, running or not. A single daemon knows only its own containers, so the nodes do
 * not get this request. The containers of lost nodes count, too, and so do the tasks of
 * projects.
 */
record NetworkPrune(ClusterRequests requests, NetworkUse use, ProjectDirectory projects,
		Clock clock) implements Engine {

	private static final Duration TIMEOUT = Duration.ofSeconds(15);

	@Override
	public EngineResponse execute(EngineRequest request) {
		PrunedNodes nodes = PrunedNodes.of(request, this.requests.cluster());
		PruneFilter filter = PruneFilter.of(nodes.request(), this.clock.instant());
		List<NodeResponse> responses = nodes.ask(this.requests.cluster(),
				this.requests.create("GET", DockerPath.of("networks"), request));
		if (responses.stream().allMatch(NodeResponse::isError)) {
			return new ResponseMerger(this.requests.cluster()).failure(responses);
		}
		Map<String, Network> networks = new LinkedHashMap<>();
		for (NodeResponse response : responses) {
			JsonNode list = response.json();
			if (list != null && response.node() != null) {
				for (NetworkDetails row : list.valueStream().map(NetworkDetails::new).toList()) {
					networks.merge(row.id(), Network.of(row, response.node()), Network::merge);
				}
			}
		}
		List<Network> unused = new ArrayList<>(networks.values());
		unused.removeIf((network) -> !network.mayGo() || !filter.accepts(network.labels(), network.created()));
		Set<String> used = unused.isEmpty() ? Set.of() : findUsed(unused, request);
		Set<String> removed = new TreeSet<>();
		for (Network network : unused) {
			if (!used.contains(network.name()) && remove(network, request)) {
				removed.add(network.name());
			}
		}
		return respond(removed, responses);
	}

	/**
	 * Finds the networks that have containers, whoever owns them. The index lags a
	 * little, so it counts only for the nodes that do not answer.
	 */
	private Set<String> findUsed(List<Network> networks, EngineRequest request) {
		DockerPath path = DockerPath.of("containers", "json")
			.with("all", "1")
			.withFilter("network", networks.stream().map(Network::name).toList());
		Set<String> used = new HashSet<>();
		Set<NodeName> answered = new HashSet<>();
		for (NodeResponse response : this.requests.getFromAll(path, request.privileged())) {
			JsonNode containers = response.json();
			if (containers != null && response.node() != null) {
				answered.add(response.node());
				ContainerSummary.allOf(containers).forEach((container) -> container.networks().forEach(used::add));
			}
		}
		List<TaskNeeds> tasks = this.projects.needs((project) -> true);
		for (Network network : networks) {
			String owner = network.labels().path(Caller.OWNER).asString("");
			if (!answered.containsAll(this.use.users(network.name()))
					|| tasks.stream().anyMatch((task) -> task.needsNetwork(network.name(), owner))) {
				used.add(network.name());
			}
		}
		return used;
	}

	/** A daemon refuses if a container has just started in the network. */
	private boolean remove(Network network, EngineRequest request) {
		EngineRequest remove = this.requests.create("DELETE", NetworkNames.path(network.id()), request)
			.withDeadline(Deadline.in(TIMEOUT));
		return this.requests.cluster()
			.executeOn(network.nodes(), remove)
			.stream()
			.allMatch((response) -> !response.isError() || response.status() == 404);
	}

	private EngineResponse respond(Set<String> removed, List<NodeResponse> responses) {
		ObjectNode report = JsonNodeFactory.instance.objectNode();
		if (removed.isEmpty()) {
			report.putNull("NetworksDeleted");
		}
		removed.forEach((name) -> report.withArray("NetworksDeleted").add(name));
		Map<String, List<String>> headers = new LinkedHashMap<>();
		headers.put("Content-Type", List.of("application/json"));
		ResponseMerger.addIncomplete(headers,
				ResponseMerger.describe(responses.stream().filter(NodeResponse::isError).toList()));
		return EngineResponse.of(this.requests.cluster().self(), 200, headers, DaemonJson.write(report));
	}

	/**
	 * A network.
	 *
	 * @param id its id in the cluster
	 * @param created when its first node created it
	 * @param mayGo whether a daemon would remove it
	 */
	private record Network(String id, String name, JsonNode labels, Instant created, boolean mayGo,
			List<NodeName> nodes) {

		static Network of(NetworkDetails row, NodeName node) {
			String name = row.exactName();
			boolean mayGo = !ContainerEntry.PREDEFINED_NETWORKS.contains(name) && !row.isConfigOnly()
					&& !row.json().path("Ingress").asBoolean(false);
			return new Network(row.id(), name, row.labels(), created(row.json()), mayGo, List.of(node));
		}

		private static Instant created(JsonNode row) {
			try {
				return Instant.parse(DockerObject.of(row).createdText());
			}
			catch (DateTimeParseException ex) {
				return Instant.MAX;
			}
		}

		/** A node that joined later created its copy later. */
		Network merge(Network other) {
			List<NodeName> all = new ArrayList<>(this.nodes);
			all.addAll(other.nodes);
			return new Network(this.id, this.name, this.labels,
					this.created.isBefore(other.created) ? this.created : other.created, this.mayGo, all);
		}

	}

}
