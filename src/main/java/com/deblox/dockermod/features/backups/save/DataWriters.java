package com.deblox.dockermod.features.backups.save;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.OwnContainer;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.Sharing;
import com.deblox.dockermod.features.backups.databases.DatabasePaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;

/**
 * The containers of a host that can write to the data of a backup, whichever project they
 * belong to.
 *
 * @param volumes the names of the volumes
 * @param folders the paths of the folders
 * @param left the paths in these that the backup leaves out
 * @param dumped the ids of the containers whose databases are saved while they run
 */
record DataWriters(DataHost host, List<String> volumes, List<String> folders, List<String> left, List<String> dumped) {

	/** Inspects these containers, including stopped ones. */
	List<ContainerDetails> find() {
		return inspect(this.host.listContainers().stream().filter(this::writes).toList());
	}

	private List<ContainerDetails> inspect(List<ContainerSummary> rows) {
		return rows.stream().map((row) -> this.host.client().find(row.id())).filter(Objects::nonNull).toList();
	}

	private boolean writes(ContainerSummary row) {
		return !HelperContainer.isOfNode(row) && !this.dumped.contains(row.id())
				&& row.mounts().filter((mount) -> !mount.isReadOnly()).anyMatch(this::isSaved);
	}

	private boolean isSaved(MountPoint mount) {
		return mount.isBind() ? UnixPaths.isIn(MovedFolder.pathOf(mount), this.folders)
				&& !UnixPaths.isIn(MovedFolder.pathOf(mount), this.left) : this.volumes.contains(mount.name());
	}

	/**
	 * Returns an error for each database server whose open files a live backup copies.
	 * @param replaced the trees that a consistent copy or a dump replaces
	 */
	List<String> findOpenDatabases(List<String> replaced) {
		return find().stream()
			.filter(ContainerDetails::isRunningOrRestarting)
			.filter((one) -> DatabasePaths.mountsOfServer(one, this.host.client().findImageOf(one))
				.anyMatch((mount) -> isSaved(mount) && hasOpenFiles(mount, replaced)))
			.map((one) -> "The database of " + one.name()
					+ " is copied while it runs, so its copy may not open: back up its project or container with the label "
					+ Labels.BACKUP + " or a dump, or let the backup stop it.")
			.toList();
	}

	/** A client can have a server's image, with an empty volume or that of the server. */
	private boolean hasOpenFiles(MountPoint mount, List<String> replaced) {
		String source = mount.isBind() ? MovedFolder.pathOf(mount) : mount.name();
		List<String> tree = List.of(mount.isBind() ? new MovedFolder(source, false).tree() : HostVolumes.tree(source));
		return replaced.stream().noneMatch((one) -> UnixPaths.isIn(one, tree))
				&& DiskSurvey.of(this.host, new DiskSurvey.Question(List.of(source), 0)).get(source).hasContent();
	}

	/**
	 * Returns the running containers that a backup must stop: the writers, and those that
	 * use a writer's namespace, because they would lose it for good.
	 */
	List<ContainerDetails> toStop(BackupMode mode) {
		List<ContainerDetails> running = new ArrayList<>(
				find().stream().filter(ContainerDetails::isRunningOrRestarting).toList());
		if (running.isEmpty() || mode == BackupMode.LIVE) {
			return List.of();
		}
		if (mode == BackupMode.IDLE) {
			throw DataHost.refusal(running.getFirst().name() + " runs, and a copy of a running database may not open: "
					+ "stop it first, let the node stop and start it (--stop), or accept that (--live). A database with the label "
					+ Labels.BACKUP + " is saved while it runs");
		}
		// Inspect them, because Docker's list shows no links and only the network mode.
		List<ContainerDetails> others = inspect(this.host.listContainers("status", "running"));
		for (int i = 0; i < running.size(); i++) {
			for (ContainerDetails other : others) {
				if (Sharing.isTied(other, running.get(i))
						&& running.stream().noneMatch((one) -> one.id().equals(other.id()))) {
					running.add(other);
				}
			}
		}
		running.forEach(DataWriters::checkStoppable);
		return running;
	}

	private static void checkStoppable(ContainerDetails container) {
		String name = container.name();
		if (container.hasAutoRemove()) {
			throw DataHost.refusal(name
					+ " was started with --rm, so Docker would remove it at the stop: wait for its end, or let it run (--live)");
		}
		if (OwnContainer.read().is(container.id())) {
			throw DataHost.refusal("The node itself runs in " + name + ", and cannot stop it: let it run (--live)");
		}
		if (container.isPaused()) {
			throw DataHost.refusal(name + " is paused: unpause it first, or leave it so (--live)");
		}
	}

	/**
	 * Fails if one of them has run since an earlier check.
	 * @param before the result of {@link #find} at that time
	 */
	void checkIdleSince(List<ContainerDetails> before) {
		for (ContainerDetails now : find()) {
			boolean hasRun = before.stream()
				.filter((earlier) -> earlier.id().equals(now.id()))
				.findFirst()
				.map((earlier) -> !earlier.startedAt().equals(now.startedAt()))
				.orElseGet(() -> !now.status().equals("created"));
			if (hasRun || now.isRunningOrRestarting()) {
				throw DataHost.refusal("Somebody started " + now.name()
						+ " during the backup, so the copy may not open: repeat the backup");
			}
		}
	}

}
