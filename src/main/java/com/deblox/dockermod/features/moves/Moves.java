package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the move requests on the node that received them. The source node does the work,
 * so this node can die during a move.
 */
public final class Moves {

	/** Names the operation in the message that refuses a client. */
	public static final String USE = "move, back up or restore data";

	private static final Duration PLAN_TIME = Duration.ofMinutes(2);

	private static final Duration LIST_TIME = Duration.ofSeconds(5);

	private final Cluster cluster;

	private final RoleRights rights;

	private final SourceFinder sources;

	Moves(Cluster cluster, RoleRights rights, SourceFinder sources) {
		this.cluster = cluster;
		this.rights = rights;
		this.sources = sources;
	}

	/**
	 * Tells what a move would do, and changes nothing.
	 */
	public JsonNode preview(MoveOrder order, RequestContext context) {
		return send("preview", order, context);
	}

	/**
	 * Starts a move, and returns its status. The move continues if the client
	 * disconnects.
	 */
	public JsonNode start(MoveOrder order, RequestContext context) {
		return send("start", order, context);
	}

	private JsonNode send(String verb, MoveOrder order, RequestContext context) {
		this.rights.checkAdministration(context, USE);
		SourceFinder.Found found = this.sources.find(order, context);
		return read(execute(found.node(), request(verb, context, PLAN_TIME).withBody(bytes(found.order().toJson()))));
	}

	/**
	 * Lists the moves that run, and the last ones of each node.
	 * @param node the source, or {@code null} for all
	 * @return the moves, the newest first
	 */
	public JsonNode list(@Nullable String node, RequestContext context) {
		this.rights.checkAdministration(context, USE);
		List<Node> nodes = (node != null) ? List.of(this.cluster.node(node)) : this.cluster.nodes();
		List<NodeResponse> responses = this.cluster.executeOn(nodes.stream().map(Node::name).toList(),
				request("list", context, LIST_TIME));
		ObjectNode list = JsonNodeFactory.instance.objectNode();
		responses.stream()
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.flatMap(JsonNode::valueStream)
			.sorted(Comparator.comparing((JsonNode move) -> Instant.parse(move.path("began").asString(""))).reversed())
			.forEach(list.putArray("moves")::add);
		return withErrors(list, responses);
	}

	/** Asks the source of a move to roll it back, and returns the status of the move. */
	JsonNode cancel(String id, RequestContext context) {
		JsonNode move = list(null, context).path("moves")
			.valueStream()
			.filter((each) -> each.path("id").asString("").equals(id))
			.findFirst()
			.orElseThrow(() -> noSuchMove(id));
		return read(execute(new NodeName(move.path("from").asString("")),
				request("cancel", context, LIST_TIME).withBody(bytes(Map.of("id", id)))));
	}

	static EngineException noSuchMove(String id) {
		return new EngineException(ErrorCode.NOT_FOUND, null, "No node that answers knows the move "
				+ BadRequests.shown(id) + ": 'dockermod move --list' shows the moves");
	}

	/**
	 * Removes the old volumes that the moves of a subject have left behind.
	 * @param name the name of the project, container or volume, as in {@link OldVolumes}
	 * @return the removed volumes
	 */
	JsonNode clean(String name, RequestContext context) {
		return clean(name, context,
				(node, volume) -> this.cluster
					.executeOn(List.of(node),
							EngineRequest.of("DELETE", DockerPath.of("volumes", volume), context,
									Deadline.untilCallerLeaves()))
					.getFirst());
	}

	/** Tells what {@link #clean} would remove, and changes nothing. */
	JsonNode previewClean(String name, RequestContext context) {
		return clean(name, context, (node, volume) -> checkUnused(node, volume, context));
	}

	/**
	 * Fails as a removal would: a daemon keeps a volume that any container mounts, even a
	 * stopped one.
	 */
	private NodeResponse checkUnused(NodeName node, String volume, RequestContext context) {
		DockerPath path = DockerPath.of("containers", "json").with("all", true).withFilter("volume", List.of(volume));
		NodeResponse response = this.cluster
			.executeOn(List.of(node), EngineRequest.of("GET", path, context, Deadline.in(PLAN_TIME)))
			.getFirst();
		JsonNode users = response.json();
		return (users == null || users.isEmpty()) ? response
				: new NodeResponse.Failed(node, DataHost.refusal(new ContainerSummary(users.get(0)).name() + " on "
						+ node + " uses the volume " + volume + ": remove this container first"));
	}

	private JsonNode clean(String name, RequestContext context, BiFunction<NodeName, String, NodeResponse> removal) {
		OldVolumes old = new OldVolumes(name);
		JsonNode moves = list(null, context).path("moves");
		if (moves.valueStream().anyMatch((move) -> isRunning(move) && old.mayMean(move.path("name").asString("")))) {
			throw DataHost.refusal("A move of " + name + " goes on: wait for its end");
		}
		EngineRequest list = DockerFilters
			.of(EngineRequest.of("GET", DockerPath.of("volumes"), context, Deadline.in(PLAN_TIME)))
			.add("label", Labels.MOVED)
			.write();
		List<NodeResponse> responses = new ArrayList<>(
				this.cluster.executeOn(this.cluster.nodes().stream().map(Node::name).toList(), list));
		old.checkOneOwner(responses.stream().flatMap(Moves::volumesOf).toList());
		ObjectNode result = JsonNodeFactory.instance.objectNode();
		ArrayNode removed = result.putArray("removed");
		for (NodeResponse response : List.copyOf(responses)) {
			for (VolumeDetails volume : volumesOf(response).filter(old::includes).toList()) {
				NodeName node = Objects.requireNonNull(response.node());
				responses.add(removal.apply(node, volume.name()));
				if (!responses.getLast().isError()) {
					removed.addObject().put("name", volume.name()).put("dockerInstance", node.value());
				}
			}
		}
		if (removed.isEmpty() && responses.stream().noneMatch(NodeResponse::isError)) {
			throw new EngineException(ErrorCode.NOT_FOUND, null, "No host has old volumes of " + BadRequests.shown(name)
					+ ": 'docker volume ls -f label=" + Labels.MOVED + "' lists those of all moves");
		}
		return withErrors(result, responses);
	}

	private static Stream<VolumeDetails> volumesOf(NodeResponse response) {
		JsonNode list = response.json();
		return (list != null) ? list.path("Volumes").valueStream().map(VolumeDetails::new) : Stream.empty();
	}

	static boolean isRunning(JsonNode status) {
		return status.path("state").asString("").equals("running");
	}

	private static EngineRequest request(String verb, RequestContext context, Duration time) {
		return EngineRequest.of("POST", DockerPath.of("host", "move", verb), context, Deadline.in(time));
	}

	private EngineResponse execute(NodeName node, EngineRequest request) {
		return execute(this.cluster, node, request);
	}

	public static EngineResponse execute(Cluster cluster, NodeName node, EngineRequest request) {
		return NodeCalls.send(cluster, node, request);
	}

	private static ObjectNode withErrors(ObjectNode json, List<NodeResponse> responses) {
		json.put("complete", responses.stream().noneMatch(NodeResponse::isError));
		responses.stream()
			.filter(NodeResponse::isError)
			.map(NodeResponse::errorMessage)
			.forEach(json.putArray("errors")::add);
		return json;
	}

	private static byte[] bytes(Object body) {
		return JsonMapper.shared().writeValueAsBytes(body);
	}

	private static JsonNode read(EngineResponse response) {
		return JsonMapper.shared().readTree(response.takeBody());
	}

}
