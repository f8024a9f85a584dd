package com.deblox.dockermod.features.backups.restore;

import java.io.InputStream;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.moves.Moves;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Passes a restore from the node that received the request to the one that gets the data.
 */
public record RestoreForwarder(Cluster cluster, RoleRights rights) {

	static final DockerPath PATH = DockerPath.of("host", "restore");

	/** The parameter that lets a node pass a restore on to the project's home. */
	public static final String ANY_NODE = "anyNode";

	/**
	 * Creates the volumes of a backup.
	 * @param node their node, or {@code null} for this one
	 * @param progress gets the lines of the deploy, on this thread
	 * @return the names of the volumes and folders
	 */
	public JsonNode restore(@Nullable String node, InputStream tar, RestoreOptions options, Consumer<JsonNode> progress,
			RequestContext context) {
		this.rights.checkAdministration(context, Moves.USE);
		NodeName target = (node != null) ? this.cluster.node(node).name() : this.cluster.self();
		return send(this.cluster, target,
				options.addTo(PATH).with(ANY_NODE, (node == null && options.starts()) ? true : null), tar, progress,
				context);
	}

	static JsonNode send(Cluster cluster, NodeName target, DockerPath path, InputStream tar,
			Consumer<JsonNode> progress, RequestContext context) {
		return RestoreProgress.read(Moves.execute(cluster, target,
				EngineRequest.of("POST", path.with(RestoreProgress.WANTED, true), context, Deadline.untilCallerLeaves())
					.withStreaming(StreamOptions.of(tar))),
				progress);
	}

}
