package com.deblox.dockermod.features.backups.records;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.StoredProjects;
import com.deblox.dockermod.features.backups.databases.BackupLabels;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.MovedFolder;

/**
 * Notes which projects keep data on this host, and since when. The index knows neither
 * the labels that leave a mount out, nor the age of data whose containers are replaced
 * each day. Only one thread may call it.
 */
public final class HeldData {

	static final String KIND = "data";

	private final BackupRecords records;

	private final BackupSubjects subjects;

	private final ProjectDirectory directory;

	private final DataHosts hosts;

	/** Whether a container has data, by its id. Its mounts and labels never change. */
	private final Map<String, Boolean> inspected = new HashMap<>();

	HeldData(BackupRecords records, BackupSubjects subjects, ProjectDirectory directory, DataHosts hosts) {
		this.records = records;
		this.subjects = subjects;
		this.directory = directory;
		this.hosts = hosts;
	}

	public void follow() {
		Node self = this.subjects.self();
		if (!self.isTracked() || !self.registered()) {
			return;
		}
		Set<BackupSubject> present = new HashSet<>();
		Set<String> ids = new HashSet<>();
		for (BackupSubjects.Found project : this.subjects.projects()) {
			List<ContainerEntry> own = project.containers()
				.stream()
				.filter((one) -> one.node().equals(self.name()))
				.toList();
			own.forEach((one) -> ids.add(one.id()));
			if (this.subjects.hasDataOn(project, self.name()) && !this.records.isCopy(project.subject())) {
				findStart(project, own, self.name()).ifPresent((since) -> {
					BackupSubject key = new BackupSubject(KIND, project.subject().name(), project.subject().owner(),
							self.name().value());
					present.add(key);
					note(key, true, since);
				});
			}
		}
		this.inspected.keySet().retainAll(ids);
		this.records.ofKind(KIND)
			.stream()
			.filter((one) -> one.data() != null && one.subject().from().equals(self.name().value())
					&& !present.contains(one.subject()))
			.forEach((one) -> note(one.subject(), false, 0));
	}

	/** Returns a time at which a project had data on a host, or nothing without any. */
	private OptionalLong findStart(BackupSubjects.Found project, List<ContainerEntry> own, NodeName host) {
		OptionalLong oldest = own.stream()
			.filter((one) -> one.created() > 0 && hasData(one))
			.mapToLong((one) -> TimeUnit.SECONDS.toMillis(one.created()))
			.min();
		ProjectEntry entry = this.directory.get(ProjectId.at(project.subject().project(), project.home()));
		StoredProjects.Version version = entry.version();
		// a job has no container between its runs
		return (oldest.isEmpty() && version != null && !version.jobs().isEmpty()
				&& entry.volumes().stream().anyMatch((volume) -> volume.node().equals(host) && isOfJobs(volume, own)))
						? OptionalLong.of(version.began().toEpochMilli()) : oldest;
	}

	private static boolean isOfJobs(ResourceEntry volume, List<ContainerEntry> containers) {
		return !FileVolume.isName(volume.name()) && containers.stream()
			.filter((one) -> !one.has(ReplicaTrait.ONE_OFF))
			.noneMatch((one) -> one.files() != null && one.files().contains(volume.name()));
	}

	private boolean hasData(ContainerEntry entry) {
		return this.inspected.computeIfAbsent(entry.id(), (id) -> {
			DataHost host = this.hosts.self(RequestContext.ofNode());
			ContainerDetails container = host.client().find(id);
			if (container == null) {
				return false;
			}
			List<String> left = UnixPaths.split(BackupLabels.read(Labels.BACKUP_LEAVE, container, host));
			return container.mounts()
				.anyMatch((mount) -> mount.isWritable() && !left.contains(mount.destination()) && isData(mount, host));
		});
	}

	private static boolean isData(MountPoint mount, DataHost host) {
		if (mount.isBind()) {
			String path = MovedFolder.pathOf(mount);
			return !HostPaths.isOfHost(path) && !HostPaths.isOfSystem(path);
		}
		VolumeDetails volume = (mount.isVolume() && !FileVolume.isName(mount.name()))
				? host.client().findVolume(mount.name()) : null;
		return volume != null && !volume.option("type").equals("tmpfs");
	}

	/** Keeps the first time, because 'docker compose down' leaves the data. */
	private void note(BackupSubject key, boolean isPresent, long since) {
		BackupRecord.Data before = this.records.get(key).data();
		BackupRecord.Data now = new BackupRecord.Data((before != null) ? before.since() : since, isPresent);
		if (!now.equals(before)) {
			this.records.write(key, (last) -> BackupRecord.ofData(key, now));
		}
	}

}
