package com.deblox.dockermod.core.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Excludes the hosts without a guard for a container that must never run twice. It
 * queries the nodes only for such orders.
 */
final class GuardFilter implements PlacementFilter {

	private final boolean needsGuard;

	private final DaemonQueries daemons;

	private final Map<NodeName, JsonNode> answers = new HashMap<>();

	GuardFilter(CreateOrder order, DaemonQueries daemons) {
		this.needsGuard = ReschedulePolicy.askedIn(order.spec()) == ReschedulePolicy.EXCLUSIVE;
		this.daemons = daemons;
	}

	@Override
	public String name() {
		return "guard";
	}

	@Override
	public void prepare(List<Node> nodes) {
		if (this.needsGuard) {
			for (NodeResponse response : this.daemons.getPrivileged(nodes, DockerPath.of("host", "lease", "guard"))) {
				JsonNode answer = response.json();
				if (answer != null) {
					this.answers.put(response.node(), answer);
				}
			}
		}
	}

	@Override
	public @Nullable String refuse(Node node) {
		JsonNode hasGuard = this.answers.get(node.name());
		if (!this.needsGuard || (hasGuard != null && hasGuard.asBoolean())) {
			return null;
		}
		return (hasGuard != null) ? ReschedulePolicy.NO_GUARD : "it did not answer";
	}

}
