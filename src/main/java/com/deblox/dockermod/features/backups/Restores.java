package com.deblox.dockermod.features.backups;

import java.io.InputStream;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.moves.Moves;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Passes a restore from the node that received the request to the one that gets the data.
 */
public record Restores(Cluster cluster, RoleRights rights) {

	private static final Duration PLAN_TIME = Duration.ofMinutes(2);

	/**
	 * Creates the volumes of a backup.
	 * @param node their node, or {@code null} for this one
	 * @return the names of the volumes and folders
	 */
	JsonNode restore(@Nullable String node, InputStream tar, RestoreSelection choice, RequestContext context) {
		this.rights.checkAdministration(context, Moves.USE);
		NodeName target = (node != null) ? this.cluster.node(node).name() : this.cluster.self();
		if (!choice.equals(RestoreSelection.VOLUMES)) {
			checkKnown(choice, target, context);
		}
		return JsonMapper.shared()
			.readTree(
					Moves
						.execute(this.cluster, target,
								EngineRequest
									.of("POST", choice.addTo(DockerPath.of("host", "restore")), context,
											Deadline.untilCallerLeaves())
									.withStreaming(StreamOptions.of(tar)))
						.takeBody());
	}

	/** An older node would ignore the choice, or a part of it. */
	private void checkKnown(RestoreSelection choice, NodeName target, RequestContext context) {
		NodeResponse plan = this.cluster
			.executeOn(List.of(target),
					EngineRequest.of("POST", DockerPath.of("host", "move", "plan-restore"), context,
							Deadline.in(PLAN_TIME)))
			.getFirst();
		if (NodeCalls.isOlder(plan)) {
			throw NodeCalls.older(target, "restores all volumes and no folders");
		}
		JsonNode abilities = plan.json();
		if (abilities != null && choice.starts() && !abilities.has(RestoreSelection.STARTS)) {
			throw NodeCalls.older(target, "cannot start a restored project");
		}
		if (abilities != null && !abilities.has(RestoreSelection.LEAVES_PARTS) && choice.folders()
				&& choice.leave().stream().anyMatch((left) -> left.startsWith("/"))) {
			throw NodeCalls.older(target, "would restore a subfolder that --leave names");
		}
	}

}
