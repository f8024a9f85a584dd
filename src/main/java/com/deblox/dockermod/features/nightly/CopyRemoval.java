package com.deblox.dockermod.features.nightly;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.deploys.ProjectEraser;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the copy with which a run has tried a backup: when the run asks, and when the
 * copy has outlived the run's lease. It removes only the copies that the cluster has
 * recorded, each of which had a new, random name.
 */
public final class CopyRemoval implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(CopyRemoval.class);

	private final NightlyBackups nightly;

	private final RunLease lease;

	private final DataHosts hosts;

	private final ProjectEraser eraser;

	private final Holds holds;

	private final BackgroundTask task = BackgroundTask.of("backup-copies", this::removeAbandoned)
		.every(Duration.ofSeconds(20))
		.onFailure((ex) -> logger.debug("The copy of a backup stays for now: {}", ex.toString()));

	CopyRemoval(NightlyBackups nightly, RunLease lease, DataHosts hosts, ProjectEraser eraser, Holds holds) {
		this.nightly = nightly;
		this.lease = lease;
		this.hosts = hosts;

		this.eraser = eraser;
		this.holds = holds;
		this.task.startIdle();
	}

	private void removeAbandoned() {
		String holder = this.hosts.nodes().self().value();
		if (!removable().isEmpty() && this.lease.acquire(holder)) {
			try {
				remove();
			}
			finally {
				this.lease.release(holder);
			}
		}
	}

	/** The copy on a host that is down waits for its return. */
	private List<BackupRecord.Copy> removable() {
		return this.nightly.records().copies().stream().filter((copy) -> {
			Node node = this.hosts.nodes().find(new NodeName(copy.node()));
			return node == null || isUsable(node);
		}).toList();
	}

	private static boolean isUsable(Node node) {
		return node.state() == NodeState.UP && node.registered();
	}

	/** Begins with the newest copy, so that one which cannot go keeps no later one. */
	void remove() {
		removable().reversed().forEach(this::remove);
	}

	private void remove(BackupRecord.Copy copy) {
		RequestContext context = RequestContext.ofNode();
		// a restore goes on without its client, and ends by itself
		this.holds.checkFree(ProjectChange.of(ProjectChange.Kind.RESTORE, context,
				List.of(HoldScope.project(copy.owner(), copy.name(), HoldScope.ANYWHERE))));
		for (Node node : this.hosts.nodes().all().stream().filter(CopyRemoval::isUsable).toList()) {
			try {
				remove(copy.name(), this.hosts.open(node.name(), context));
			}
			catch (DaemonError ex) {
				throw DataHost.refusedStep(node.name(), ex);
			}
		}
		this.eraser.forget(new ProjectName(copy.owner(), copy.name()));
		this.nightly.forget(copy);
	}

	private static void remove(String copy, DataHost host) {
		String label = Labels.PROJECT + "=" + copy;
		host.listContainers("label", label)
			.forEach((container) -> host.client()
				.executeIfFound("DELETE",
						DockerPath.of("containers", container.id()).with("force", true).with("v", true)));
		host.list(DockerPath.of("networks"), label)
			.forEach((network) -> host.delete("networks", network.path("Id").asString("")));
		host.listVolumes()
			.stream()
			.filter((volume) -> belongsTo(copy, volume.label(Labels.PROJECT), volume.name()))
			.forEach((volume) -> host.delete("volumes", volume.name()));
	}

	/** The nodes' own volumes, as that of a rollback, can lack the project's label. */
	static boolean belongsTo(String copy, String project, String volume) {
		return project.equals(copy)
				|| (project.isEmpty() && Stream.of("_dockermod-", ".dockermod-old-", ".unfinished.dockermod-old-")
					.anyMatch((infix) -> volume.startsWith(copy + infix)));
	}

	@Override
	public void close() {
		this.task.close();
	}

}
