package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Empties a draining node: moves its projects, then its standalone containers, and then
 * its named volumes, one at a time. The containers of projects that span hosts go first,
 * each in its own move. A failed move does not stop the others.
 */
public final class Evacuation {

	private static final Logger logger = LoggerFactory.getLogger(Evacuation.class);

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final String FAILED = "failed";

	private final Moves moves;

	private final DataHosts hosts;

	private final ProjectDirectory projects;

	Evacuation(Moves moves, DataHosts hosts, ProjectDirectory projects) {
		this.projects = projects;
		this.moves = moves;
		this.hosts = hosts;
	}

	/**
	 * Moves everything. It stops early when somebody undrains the node, when the node is
	 * lost, or when the client disconnects. A move that has started continues.
	 * @param lines gets the status of the current move each second, and then the result
	 * @throws IOException if the client has disconnected
	 */
	public void run(NodeName node, RequestContext context, Lines lines) throws IOException {
		DataHost host = this.hosts.open(node, context);
		Set<MoveOrder> tried = new HashSet<>();
		ObjectNode end = JsonNodeFactory.instance.objectNode()
			.put("dockerInstance", node.value())
			.put("draining", true);
		end.put("moved", 0).put(FAILED, 0);
		try {
			for (MoveOrder order = next(host, tried); order != null; order = next(host, tried)) {
				if (!this.hosts.nodes().get(node).draining()) {
					end.put("draining", false).put("error", node + " was undrained meanwhile: the rest was not moved");
					break;
				}
				tried.add(order);
				String count = move(order, host, lines) ? "moved" : FAILED;
				end.put(count, end.path(count).asInt() + 1);
			}
		}
		catch (EngineException | DaemonError ex) {
			end.put("error", ex.getMessage());
		}
		if (end.path(FAILED).asInt() > 0 || end.has("error")) {
			logger.warn(
					"The drain has not emptied {}: 'dockermod nodes drain {} --move --dry-run' lists the rest, with reasons",
					node, node);
		}
		lines.write(end);
	}

	/**
	 * Lists the host again for each order, because a move takes other containers along.
	 */
	private @Nullable MoveOrder next(DataHost host, Set<MoveOrder> tried) {
		return orders(host).filter((order) -> !tried.contains(order)).findFirst().orElse(null);
	}

	/** Lists what a drain would move, in its order. The caller checks the right. */
	public JsonNode preview(NodeName node, RequestContext context) {
		ObjectNode preview = JsonNodeFactory.instance.objectNode();
		ArrayNode moves = preview.putArray("moves");
		orders(this.hosts.open(node, context)).forEach((order) -> {
			ObjectNode move = moves.addObject().put(order.kind(), order.name()).put("from", order.from());
			if (order.owner() != null) {
				move.put(MoveOrder.OWNER, ProjectName.writeOwner(order.owner()));
			}
		});
		return preview;
	}

	private Stream<MoveOrder> orders(DataHost host) {
		List<ContainerSummary> rows = host.listContainers()
			.stream()
			.filter((row) -> !HelperContainer.isOfNode(row))
			.toList()
			.reversed();
		Set<String> used = rows.stream().flatMap(ContainerView::volumes).collect(Collectors.toSet());
		BridgeNetworks networks = BridgeNetworks.of(host);
		Map<Boolean, List<ContainerSummary>> isPart = rows.stream()
			.collect(Collectors.partitioningBy((row) -> networks.isInOverlay(row) && hasOtherHosts(row, host.name())));
		Stream<MoveOrder> ofParts = isPart.getOrDefault(true, List.of())
			.stream()
			.map((row) -> single(row, MoveOrder.CONTAINER, host.name()));
		Stream<MoveOrder> ofContainers = isPart.getOrDefault(false, List.of())
			.stream()
			.map((row) -> order(row, MoveOrder.CONTAINER, host.name()));
		Stream<MoveOrder> ofVolumes = host.listVolumes()
			.stream()
			.filter((volume) -> !HostVolumes.isShared(volume) && !HostVolumes.isOfMove(volume)
					&& !DockerFormat.isId(volume.name()) && !used.contains(volume.name()))
			.map((volume) -> order(volume, MoveOrder.VOLUME, host.name()));
		// the daemon does not show a project between the runs of its jobs
		Stream<MoveOrder> ofRecords = this.projects.all()
			.stream()
			.filter((entry) -> entry.id().home().equals(host.name()) && entry.isActive() && !entry.expectsContainers())
			.map((entry) -> project(entry.id().name(), entry.id().owner(), host.name()));
		return Stream.concat(ofParts,
				Stream.of(ofContainers, ofVolumes, ofRecords)
					.flatMap(Function.identity())
					.distinct()
					.sorted(Comparator.comparing((order) -> !order.kind().equals(MoveOrder.PROJECT))));
	}

	private boolean hasOtherHosts(ContainerSummary row, NodeName node) {
		return row.hasLabel(Labels.PROJECT) && this.projects.find(MoveSelection.projectOf(row))
			.stream()
			.flatMap((project) -> project.containers().stream())
			.anyMatch((entry) -> !entry.node().equals(node));
	}

	private static MoveOrder single(DockerObject object, String kind, NodeName node) {
		return new MoveOrder(kind, object.name(), null, null, node.value(), List.of(), false);
	}

	static MoveOrder order(DockerObject object, String kind, NodeName node) {
		String project = object.label(Labels.PROJECT);
		return project.isEmpty() ? single(object, kind, node) : project(project, DataHost.owner(object), node);
	}

	private static MoveOrder project(String name, String owner, NodeName node) {
		return new MoveOrder(MoveOrder.PROJECT, name, owner, null, node.value(), List.of(), false);
	}

	/**
	 * Runs one move and reports its status until it finishes. Returns whether it
	 * succeeded.
	 */
	boolean move(MoveOrder order, DataHost host, Lines lines) throws IOException {
		RequestContext context = host.client().context();
		JsonNode status;
		try {
			status = this.moves.start(order, context);
		}
		catch (EngineException ex) {
			if (ex.errorCode() == ErrorCode.NOT_SUPPORTED || ex.errorCode().mayHaveHappened()) {
				throw ex;
			}
			lines.write(JsonNodeFactory.instance.objectNode()
				.put("kind", order.kind())
				.put("name", order.name())
				.put("from", order.from())
				.put("state", "refused")
				.put("error", ex.getMessage()));
			return false;
		}
		JsonNode id = status.path("id");
		lines.write(status);
		while (Moves.isRunning(status)) {
			host.client().pause(INTERVAL);
			status = this.moves.list(order.from(), context)
				.path("moves")
				.valueStream()
				.filter((move) -> move.path("id").equals(id))
				.findFirst()
				.orElseThrow(() -> new EngineException(ErrorCode.NODE_LOST, host.name(),
						host.name() + " does not answer during the move of " + order.name()
								+ ": repeat the command when it is back"));
			lines.write(status);
		}
		return status.path("state").asString("").equals("moved");
	}

	/**
	 * Receives the lines of the response.
	 */
	@FunctionalInterface
	public interface Lines {

		/**
		 * Sends one line.
		 * @throws IOException if the client has disconnected
		 */
		void write(JsonNode line) throws IOException;

		/** Returns a receiver that ignores a disconnect, so that the moves go on. */
		default Lines detached() {
			return (line) -> {
				try {
					write(line);
				}
				catch (IOException ex) {
					// The client has left, but the audit log still gets each move.
				}
			};
		}

	}

}
