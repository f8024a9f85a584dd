package com.deblox.dockermod.features.backups.save;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.OwnContainer;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.Sharing;
import com.deblox.dockermod.features.backups.databases.BackupLabels;
import com.deblox.dockermod.features.backups.databases.DatabasePaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MountReport;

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

	/**
	 * Inspects those whose labels do not allow a copy while they run, including stopped
	 * ones.
	 */
	List<ContainerDetails> find() {
		return findAll().stream().filter((one) -> !mayRun(one)).toList();
	}

	/** A one-off command lacks the label of its service's database. */
	private boolean mayRun(ContainerDetails container) {
		return isLabelled(container) || (Project.isOneOff(container)
				&& inspect(this.host.listContainers("label", Labels.SERVICE + "=" + container.label(Labels.SERVICE)))
					.stream()
					.anyMatch((replica) -> replica.owner().equals(container.owner())
							&& replica.label(Labels.PROJECT).equals(container.label(Labels.PROJECT))
							&& isLabelled(replica)));
	}

	/** A database counts only if this backup saves it while it runs. */
	private boolean isLabelled(ContainerDetails container) {
		return this.dumped.contains(container.id())
				|| BackupLabels.read(Labels.BACKUP, container, this.host).equals(Labels.BACKUP_LIVE);
	}

	private List<ContainerDetails> findAll() {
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
	 * Returns an error for each database server whose open files the backup copies.
	 * @param replaced the trees that a consistent copy or a dump replaces
	 * @param toStop the containers that the backup stops
	 */
	List<String> findOpenDatabases(List<String> replaced, List<ContainerDetails> toStop) {
		return findAll().stream()
			.filter((one) -> one.isRunningOrRestarting() && !Project.isOneOff(one) && !isAmong(one, toStop))
			.filter((one) -> DatabasePaths.mountsOfServer(one, this.host.client().findImageOf(one))
				.anyMatch((mount) -> isSaved(mount) && hasOpenFiles(mount, replaced)))
			.map((one) -> "The database of " + one.name()
					+ " is copied while it runs, so its copy may not open: back up its project or container with its kind in the label "
					+ Labels.BACKUP + " or with a dump, or let the backup stop it.")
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
	List<ContainerDetails> toStop(BackupMode mode, Project project) {
		List<ContainerDetails> running = new ArrayList<>(
				find().stream().filter(ContainerDetails::isRunningOrRestarting).toList());
		running.removeIf((one) -> !isStoppable(one, project));
		if (running.isEmpty() || mode == BackupMode.LIVE) {
			return List.of();
		}
		if (mode == BackupMode.IDLE) {
			throw DataHost.refusal(running.getFirst().name() + " runs, and a copy of a running database may not open: "
					+ "stop it first, let the node stop and start it (--stop), or accept that (--live). A database with the label "
					+ Labels.BACKUP + " is saved while it runs, and so are the files of a service with " + Labels.BACKUP
					+ "=" + Labels.BACKUP_LIVE);
		}
		// Inspect them, because Docker's list shows no links and only the network mode.
		List<ContainerDetails> others = inspect(this.host.listContainers("status", "running"));
		for (int i = 0; i < running.size(); i++) {
			for (ContainerDetails other : others) {
				if (Sharing.isTied(other, running.get(i)) && !isAmong(other, running)) {
					if (!isStoppable(other, project)) {
						throw DataHost.refusal(other.name() + " uses a namespace of " + running.get(i).name()
								+ ", and cannot be stopped and started with it: wait for its end, or let both run (--live)");
					}
					running.add(other);
				}
			}
		}
		return running;
	}

	/** Returns the mounts because of which a backup stops some containers. */
	List<MountPoint> writtenBy(List<ContainerDetails> toStop) {
		return toStop.stream()
			.filter((one) -> !mayRun(one))
			.flatMap(ContainerDetails::mounts)
			.filter((mount) -> !mount.isReadOnly() && isSaved(mount))
			.toList();
	}

	/** A start would repeat a command, and a stop would remove a container with --rm. */
	private static boolean isStoppable(ContainerDetails container, Project project) {
		return !Project.isOneOff(container) && !project.isInitService(container) && !container.hasAutoRemove()
				&& !container.isPaused() && !OwnContainer.read().is(container.id());
	}

	static boolean isAmong(ContainerDetails container, List<ContainerDetails> others) {
		return others.stream().anyMatch((one) -> one.id().equals(container.id()));
	}

	/**
	 * Returns those that have run since an earlier check.
	 * @param before the result of {@link #find} at that time
	 */
	List<ContainerDetails> findActiveSince(List<ContainerDetails> before) {
		List<ContainerDetails> active = new ArrayList<>(
				before.stream().filter(ContainerDetails::isRunningOrRestarting).toList());
		for (ContainerDetails now : find()) {
			boolean hasRun = before.stream()
				.filter((earlier) -> earlier.id().equals(now.id()))
				.findFirst()
				.map((earlier) -> !earlier.startedAt().equals(now.startedAt()))
				.orElseGet(() -> !now.status().equals("created"));
			if (hasRun && !isAmong(now, active)) {
				active.add(now);
			}
		}
		return active;
	}

	/** Returns the trees to which a container can write. In doubt, these are all. */
	List<String> treesOf(ContainerDetails container, List<MountReport> reports) {
		return container.mounts()
			.filter((mount) -> !mount.isReadOnly() && isSaved(mount))
			.flatMap((mount) -> reports.stream()
				.filter((report) -> report.source().equals(mount.sourceInSpec()))
				.flatMap((report) -> Stream.ofNullable(report.copy()))
				.findFirst()
				.map(Stream::of)
				.orElseGet(() -> Stream.of("volumes", "folders")))
			.toList();
	}

}
