package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.backups.databases.DatabasePaths;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.helpers.HostPaths;

/** Tells a deploy which services it adds to those that stop each night. */
public record NightlyStopCheck(BackupRecords records) implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		BackupRecord.Nightly nightly = this.records.get(BackupSubject.CLUSTER).nightly();
		if (nightly == null || !nightly.expected()) {
			return;
		}
		deploy.model()
			.allServices()
			.filter((service) -> service.replicas() > 0 && !isLabelled(service::label)
					&& !deploy.model().isNeeded(service.name(), Dependency.COMPLETED))
			.forEach((service) -> {
				Set<String> paths = writtenPaths(service, deploy);
				boolean stopsAlready = deploy.containers()
					.getOrDefault(service.name(), List.of())
					.stream()
					.anyMatch((row) -> !isLabelled(row::label) && row.mounts()
						.anyMatch((mount) -> DatabasePaths.isStorage(mount) && paths.contains(mount.destination())));
				if (!paths.isEmpty() && !stopsAlready) {
					deploy.findings()
						.report(FindingKind.NIGHTLY_STOP, "The nightly backup stops the service " + service.name()
								+ " unless it runs with --live, because the service writes to "
								+ String.join(" and ", paths) + ". To avoid that, set its label " + Labels.BACKUP
								+ " to live for files such as uploads, or to postgres, mariadb, mysql or sqlite:PATH for a database.");
				}
			});
	}

	private static boolean isLabelled(UnaryOperator<String> labels) {
		return !labels.apply(Labels.BACKUP).isBlank() || !labels.apply(Labels.DUMP).isBlank();
	}

	private static Set<String> writtenPaths(ComposeService service, Planned deploy) {
		Set<String> paths = new TreeSet<>();
		deploy.images()
			.apply(deploy.model().imageOf(service.name()))
			.volumePaths()
			.forEach((path) -> paths.add(UnixPaths.clean(path)));
		service.tmpfsPaths().forEach(paths::remove);
		service.mounts().map(ComposeMount::destination).forEach(paths::remove);
		service.mounts()
			.filter((mount) -> !mount.isReadOnly())
			.filter((mount) -> mount.isBind() ? !HostPaths.isOfHost(UnixPaths.clean(mount.source()))
					: (mount.isVolume() && !deploy.model().volume(mount.source()).isTmpfs()))
			.map(ComposeMount::destination)
			.forEach(paths::add);
		UnixPaths.split(service.label(Labels.BACKUP_LEAVE)).forEach(paths::remove);
		return paths;
	}

}
