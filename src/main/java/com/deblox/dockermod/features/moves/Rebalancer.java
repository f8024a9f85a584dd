package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.server.security.RoleRights;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Spreads the containers with a failover policy evenly over the nodes that take new
 * containers. It moves one {@link MoveGroup} after the other. Thread-safe.
 */
public final class Rebalancer {

	private final Evacuation evacuation;

	private final DataHosts hosts;

	private final Placement placement;

	private final SiteRoutes routes;

	private final RoleRights rights;

	private final AtomicBoolean isRunning = new AtomicBoolean();

	Rebalancer(Evacuation evacuation, DataHosts hosts, Placement placement, SiteRoutes routes, RoleRights rights) {
		this.routes = routes;
		this.evacuation = evacuation;
		this.hosts = hosts;
		this.placement = placement;
		this.rights = rights;
	}

	/**
	 * Tells which groups would move, and changes nothing.
	 * @param lines gets each move, and then the result
	 * @throws IOException if the client has disconnected
	 */
	void preview(RequestContext context, Evacuation.Lines lines) throws IOException {
		this.rights.checkAdministration(context, Moves.USE);
		Round round = new Round(context, Set.of());
		for (Map.Entry<MoveGroup, NodeName> move : round.plan.moves().entrySet()) {
			MoveOrder order = move.getKey().order();
			ObjectNode line = JsonNodeFactory.instance.objectNode()
				.put("kind", order.kind())
				.put("name", order.name())
				.put("from", order.from())
				.put("to", move.getValue().value())
				.put("state", "planned");
			move.getKey().names().forEach(line.putArray("containers")::add);
			lines.write(line);
		}
		lines.write(round.describe(counts().put("planned", round.plan.moves().size())));
	}

	/**
	 * Moves groups until no further move helps. It stops early when a node is lost, or
	 * when the client disconnects. A move that has started continues.
	 * @param lines gets the status of the current move each second, and then the result
	 * @throws IOException if the client has disconnected
	 */
	void run(RequestContext context, Evacuation.Lines lines) throws IOException {
		this.rights.checkAdministration(context, Moves.USE);
		if (!this.isRunning.compareAndSet(false, true)) {
			throw DataHost.refusal("Another call to this node rebalances the cluster already: wait for its end");
		}
		ObjectNode end = counts();
		try {
			moveAll(context, lines, end);
		}
		catch (EngineException | DaemonError ex) {
			end.put("error", ex.getMessage());
		}
		finally {
			this.isRunning.set(false);
		}
		lines.write(end);
	}

	private static ObjectNode counts() {
		return JsonNodeFactory.instance.objectNode().put("moved", 0).put("failed", 0);
	}

	/**
	 * Runs rounds of moves. After a failed move, it plans a new round, because the old
	 * plan relied on that move. It does not retry the group, as that could stop its
	 * containers again.
	 */
	private void moveAll(RequestContext context, Evacuation.Lines lines, ObjectNode end) throws IOException {
		Set<MoveOrder> tried = new HashSet<>();
		Round round = new Round(context, tried);
		while (!round.plan.moves().isEmpty()) {
			for (Map.Entry<MoveGroup, NodeName> move : round.plan.moves().entrySet()) {
				MoveGroup group = move.getKey();
				MoveOrder order = group.order().towards(move.getValue());
				tried.add(order);
				// Check again, as the hosts may have changed during the earlier moves.
				if (!round.findTargets(group).contains(move.getValue())) {
					break;
				}
				boolean hasArrived = this.evacuation.move(order, this.hosts.open(group.node(), context), lines);
				String count = hasArrived ? "moved" : "failed";
				end.put(count, end.path(count).asInt() + 1);
				if (!hasArrived) {
					tried.add(group.order());
					break;
				}
			}
			round = new Round(context, tried);
		}
		round.describe(end);
	}

	/** One snapshot of the hosts, and the plan that follows from it. */
	private final class Round {

		private final RequestContext context;

		/** The reasons why groups cannot move at all, by their names. */
		private final Map<String, String> staying = new TreeMap<>();

		private final RebalancePlanner.Result plan;

		Round(RequestContext context, Set<MoveOrder> tried) {
			this.context = context.privileged();
			List<NodeName> nodes = Rebalancer.this.hosts.nodes()
				.all()
				.stream()
				.filter((node) -> node.state() == NodeState.UP && node.registered() && !node.draining())
				.map(Node::name)
				.toList();
			List<MoveGroup> groups = nodes.stream().flatMap((node) -> groups(open(node)).stream()).toList();
			Map<MoveGroup, List<NodeName>> targets = new HashMap<>();
			this.plan = RebalancePlanner.plan(nodes, groups,
					(group, node) -> !tried.contains(group.order()) && !tried.contains(group.order().towards(node))
							&& targets.computeIfAbsent(group, this::findTargets).contains(node));
		}

		private DataHost open(NodeName node) {
			return Rebalancer.this.hosts.open(node, this.context);
		}

		private static List<MoveGroup> groups(DataHost host) {
			return MoveGroup.of(host.name(),
					host.listContainers().stream().filter((row) -> !HelperContainer.isOfNode(row)).toList(),
					BridgeNetworks.of(host));
		}

		List<NodeName> findTargets(MoveGroup group) {
			DataHost source = open(group.node());
			try {
				MoveSelection selection = MoveSelection.of(source, group.order());
				group.checkMovesAs(selection);
				selection.checkMovable();
				return new TargetSelector(Rebalancer.this.placement, Rebalancer.this.routes, source, selection)
					.findAll();
			}
			catch (EngineException | DaemonError ex) {
				this.staying.put(group.order().name(), String.valueOf(ex.getMessage()));
				return List.of();
			}
		}

		ObjectNode describe(ObjectNode end) {
			ObjectNode spread = end.putObject("spread");
			this.plan.spread().forEach((node, load) -> spread.put(node.value(), load));
			this.staying.forEach(end.putObject("staying")::put);
			return end;
		}

	}

}
