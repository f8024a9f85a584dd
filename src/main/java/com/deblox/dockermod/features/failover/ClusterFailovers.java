package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.routing.FanOut;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Failovers} with the replicated copy records.
 */
record ClusterFailovers(Rescheduler rescheduler, Nodes nodes, FanOut fanOut, RoleRights rights) implements Failovers {

	private static final Duration QUESTION_TIME = Duration.ofSeconds(3);

	@Override
	public List<FailoverStatus> list(RequestContext context) {
		List<CopyRecord> visible = this.rescheduler.copies()
			.living()
			.filter((copy) -> context.caller()
				.sees(copy.summary().owner(), copy.summary().labels().get(Labels.PROJECT)))
			.sorted(Comparator.comparing(CopyRecord::name))
			.toList();
		Map<String, String> waits = visible.isEmpty() ? Map.of() : readWaits();
		return visible.stream().map((copy) -> {
			String wait = copy.runs() ? waits.get(copy.lineage()) : null;
			// only administrators see the reason, because it can name other users'
			// containers
			return copy.toStatus()
				.withWaiting((wait == null || context.caller().isAdmin()) ? wait
						: "An administrator sees the reason with 'dockermod failover'");
		}).toList();
	}

	private Map<String, String> readWaits() {
		Map<String, String> waits = new HashMap<>();
		List<NodeName> members = this.nodes.all().stream().filter((node) -> !node.isLost()).map(Node::name).toList();
		this.fanOut.askNames(members, FailoverFilter.request(FailoverFilter.WAITS, Map.of(), QUESTION_TIME))
			.stream()
			.map(NodeResponse::json)
			.filter(Objects::nonNull)
			.forEach((json) -> json.properties()
				.forEach((wait) -> waits.put(wait.getKey(), wait.getValue().asString(""))));
		return waits;
	}

	@Override
	public @Nullable FailoverStatus find(NodeName node, String id) {
		CopyRecord copy = this.rescheduler.copies().find(node, id);
		return (copy != null && !copy.isEnded()) ? copy.toStatus() : null;
	}

	@Override
	public FailoverStatus force(String name, RequestContext context) {
		CopyRecord copy = resolve(name, context);
		Rescheduler.Order order = new Rescheduler.Order(copy.lineage(), copy.node(), "an administrator forced it", true,
				false);
		if (this.nodes.member(copy.host()) != null) {
			this.rescheduler.send(order, copy.host());
		}
		else if (!this.rescheduler.run(List.of(copy), Map.of(copy.lineage(), order))) {
			throw new EngineException(ErrorCode.NO_NODE, null,
					copy.name() + " does not run. " + this.rescheduler.pending().all().get(copy.lineage()));
		}
		return Objects.requireNonNullElse(this.rescheduler.copies().current(copy.lineage()), copy).toStatus();
	}

	@Override
	public void forget(String name, RequestContext context) {
		CopyRecord copy = resolve(name, context);
		if (this.nodes.member(copy.host()) != null && !copy.id().isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, copy.host(),
					copy.name() + " is on " + copy.node() + ", which is not lost: remove it with 'docker rm'");
		}
		this.rescheduler.copies().put(copy.forgotten(this.rescheduler.copies().now()));
		this.rescheduler.pending().end(copy.lineage());
	}

	private CopyRecord resolve(String name, RequestContext context) {
		this.rights.checkAdministration(context, "force or forget a restart");
		List<CopyRecord> found = this.rescheduler.copies()
			.living()
			.filter((copy) -> name.equals(copy.name()) || name.equals(copy.node() + "/" + copy.name()))
			.toList();
		if (found.size() == 1) {
			return found.getFirst();
		}
		throw found.isEmpty()
				? new EngineException(ErrorCode.NOT_FOUND, null,
						"No container with a failover policy has this name: 'dockermod failover' lists them")
				: new EngineException(ErrorCode.CONFLICT, null,
						"Several hosts have a container of this name: write NODE/NAME");
	}

}
