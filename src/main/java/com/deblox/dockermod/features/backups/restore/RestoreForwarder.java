package com.deblox.dockermod.features.backups.restore;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Consumer;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.unpacked.RestoreReport;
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
		if (options.skipped().contains(BackupTrailer.SKIP_AS_NEEDED)) {
			this.cluster.node(target.value()).require(Capability.BACKUP_TRIES, "cannot try a nightly backup");
		}
		if (!options.loads().isEmpty()) {
			this.cluster.node(target.value()).require(Capability.RESTORE_DEPLOYS, "would ignore --load");
		}
		checkSkips(this.cluster, target, options);
		if (options.replaces()) {
			// any node can have to roll it back
			this.cluster.nodes()
				.stream()
				.filter((one) -> !one.isLost())
				.forEach((one) -> one.require(Capability.RESTORE_DEPLOYS, "cannot replace the data of a project"));
		}
		if (options.dryRun() && this.cluster.node(target.value()).lacks(Capability.RESTORE_DEPLOYS)) {
			return unchecked(target, tar);
		}
		return send(this.cluster, target,
				options.addTo(PATH).with(ANY_NODE, (node == null && options.starts()) ? true : null), tar, progress,
				context);
	}

	/**
	 * Answers a dry run in the place of an older node, which would restore the archive.
	 */
	private JsonNode unchecked(NodeName target, InputStream tar) {
		try {
			// the command needs the manifest at its end for a check of its own
			tar.transferTo(OutputStream.nullOutputStream());
		}
		catch (IOException ex) {
			throw EngineException.brokeOff(this.cluster.self(), ex);
		}
		RestoreReport report = new RestoreReport(target, BackupManifest.empty());
		report.fail(target + " has an older version of DockerMod, which cannot check a restore: upgrade it first.");
		report.put("checked", false);
		return report.toJson();
	}

	static void checkSkips(Cluster cluster, NodeName target, RestoreOptions options) {
		if (options.copy() == null && !options.skipped().isEmpty()) {
			cluster.node(target.value()).require(Capability.RESTORE_SKIPS, "takes --skip only with --as");
		}
	}

	static JsonNode send(Cluster cluster, NodeName target, DockerPath path, InputStream tar,
			Consumer<JsonNode> progress, RequestContext context) {
		return RestoreProgress.read(Moves.execute(cluster, target,
				EngineRequest.of("POST", path.with(RestoreProgress.WANTED, true), context, Deadline.untilCallerLeaves())
					.withStreaming(StreamOptions.of(tar))),
				progress);
	}

}
