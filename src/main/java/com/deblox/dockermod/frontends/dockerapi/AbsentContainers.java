package com.deblox.dockermod.frontends.dockerapi;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;

import com.deblox.dockermod.base.capacity.ClientPattern;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.NodeLists;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The containers of the hosts that are down, from the index, as rows of a list. Only a
 * list of all containers has them, also if it selects by name or id. Tools that select by
 * labels or by state would act on containers that they cannot reach.
 */
record AbsentContainers(Cluster cluster, Locations locations) {

	private static final Set<String> FALSE = Set.of("", "0", "no", "false", "none");

	/**
	 * Finds the rows for a list.
	 * @param responses those of the daemons
	 */
	List<NodeLists.Item> find(EngineRequest request, List<NodeResponse> responses) {
		String all = Objects.requireNonNullElse(request.path().parameter("all"), "");
		if (responses.stream().noneMatch(NodeResponse::isError) || FALSE.contains(all.toLowerCase(Locale.ROOT))) {
			return List.of();
		}
		Predicate<ContainerEntry> isSelected = selection(DaemonJson.readParameter(request, "filters"));
		return this.cluster.nodes()
			.stream()
			.filter((node) -> node.state() != NodeState.UP && responses.stream()
				.anyMatch((response) -> response.isError() && node.name().equals(response.node())))
			.flatMap((node) -> this.locations.containers(node.name(), request.caller())
				.stream()
				.filter(isSelected)
				.map((container) -> NodeLists.Item.of(node.name(), row(container, node))))
			.toList();
	}

	private static Predicate<ContainerEntry> selection(JsonNode filters) {
		if (!Set.of("name", "id").containsAll(filters.propertyNames())) {
			return (container) -> false;
		}
		List<String> ids = DaemonJson.names(filters.path("id"));
		try {
			List<ClientPattern> names = DaemonJson.names(filters.path("name"))
				.stream()
				.map(ClientPattern::compile)
				.toList();
			return (container) -> (ids.isEmpty() || ids.stream().anyMatch(container.id()::startsWith))
					&& (names.isEmpty() || names.stream()
						.anyMatch((name) -> name.isIn(container.name()) || name.isIn("/" + container.name())));
		}
		catch (PatternSyntaxException ex) {
			return (container) -> false;
		}
	}

	/** Clients with strict types refuse a state that Docker does not have. */
	private static byte[] row(ContainerEntry container, Node node) {
		ObjectNode row = JsonNodeFactory.instance.objectNode().put("Id", container.id());
		row.putArray("Names").add("/" + container.name());
		row.put("Image", container.image()).put("ImageID", "").put("Command", "").put("Created", container.created());
		row.put("State", "dead")
			.put("Status", "Host Down ("
					+ (node.isLost() ? node.name() + " is lost)" : "Docker on " + node.name() + " is down)"));
		// with its labels, a tool that selects by itself would take it for one of its own
		row.putObject("Labels");
		row.putArray("Ports");
		row.putArray("Mounts");
		row.putObject("HostConfig");
		row.putObject("NetworkSettings").putObject("Networks");
		return DaemonJson.write(row);
	}

}
