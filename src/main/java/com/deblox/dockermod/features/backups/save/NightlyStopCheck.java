package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.backups.databases.DatabasePaths;
import com.deblox.dockermod.features.backups.databases.OfficialImages;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.helpers.HostPaths;

/**
 * Tells a deploy which services it adds to those that stop each night, and objects if one
 * of them has a domain.
 */
public record NightlyStopCheck(BackupRecords records) implements FeatureCheck {

	private static final List<String> NAMESPACES = List.of("network_mode", "ipc", "pid");

	@Override
	public void checkPlan(Planned deploy) {
		if (this.records.stopsAtNight()) {
			deploy.model().allServices().filter((one) -> isLasting(one, deploy)).forEach((one) -> check(one, deploy));
		}
	}

	@Override
	public boolean checksRestores() {
		return false;
	}

	@Override
	public boolean checksPulledImages() {
		return true;
	}

	private static void check(ComposeService service, Planned deploy) {
		boolean isSite = !service.label(Labels.DOMAIN).isBlank();
		// a site also stops with a service whose namespace it uses
		Stream<ComposeService> writers = Stream.concat(Stream.of(service),
				!isSite ? Stream.empty()
						: Dependency.closure(Set.of(service.name()), (name) -> namespacesOf(name, deploy))
							.stream()
							.filter((name) -> !name.equals(service.name()))
							.sorted()
							.map(deploy.model()::service));
		List<ComposeService> stopped = writers.filter((one) -> isStopped(one, deploy)).toList();
		boolean ranAlike = rowsOf(service, deploy).anyMatch((row) -> !isSite || !row.label(Labels.DOMAIN).isBlank());
		if (stopped.isEmpty() || (ranAlike && stopped.stream().anyMatch((one) -> stopsAlready(one, deploy)))) {
			return;
		}
		ComposeService writer = stopped.getFirst();
		String cause = ", because "
				+ (writer.equals(service) ? "it" : "it uses a namespace of " + writer.name() + ", which")
				+ " writes to " + String.join(" and ", writtenPaths(writer, deploy))
				+ ". If these are only files such as uploads, give " + writer.name() + " the label '" + Labels.BACKUP
				+ ": " + Labels.BACKUP_LIVE + "'. For a database there, write sqlite:PATH in place of "
				+ Labels.BACKUP_LIVE + ", or set " + Labels.DUMP + " and " + Labels.LOAD + ".";
		if (isSite) {
			deploy.findings()
				.report(FindingKind.STOPPED_SITE,
						"Each nightly backup would stop the site of the service " + service.name() + cause);
		}
		// an image that is not pulled yet can be that of a server which keeps running
		else if (service.has("build") || !imageOf(service, deploy).isMissing()) {
			deploy.findings()
				.report(FindingKind.NIGHTLY_STOP, "The nightly backup stops the service " + service.name() + cause);
		}
	}

	private static List<Dependency> namespacesOf(String service, Planned deploy) {
		List<String> modes = NAMESPACES.stream()
			.map((key) -> deploy.model().service(service).json().path(key).asString(""))
			.toList();
		return deploy.model()
			.dependencies(service)
			.stream()
			.filter((one) -> modes.contains("service:" + one.service()))
			.toList();
	}

	private static boolean isLasting(ComposeService service, Planned deploy) {
		return service.replicas() > 0 && !deploy.model().isNeeded(service.name(), Dependency.COMPLETED);
	}

	/** Whether it stops without a label that says so. */
	private static boolean isStopped(ComposeService service, Planned deploy) {
		return service.label(Labels.BACKUP).isBlank() && service.label(Labels.DUMP).isBlank()
				&& !writtenPaths(service, deploy).isEmpty()
				&& !OfficialImages.runsServer(service, imageOf(service, deploy));
	}

	private static boolean stopsAlready(ComposeService service, Planned deploy) {
		Set<String> paths = writtenPaths(service, deploy);
		return rowsOf(service, deploy)
			.filter((row) -> List.of("", Labels.BACKUP_STOP).contains(row.label(Labels.BACKUP).strip())
					&& row.label(Labels.DUMP).isBlank())
			.anyMatch((row) -> row.mounts()
				.anyMatch((mount) -> DatabasePaths.isStorage(mount) && paths.contains(mount.destination())
						&& !UnixPaths.split(row.label(Labels.BACKUP_LEAVE)).contains(mount.destination())));
	}

	private static Stream<ContainerSummary> rowsOf(ComposeService service, Planned deploy) {
		return deploy.containers().getOrDefault(service.name(), List.of()).stream();
	}

	private static ImageDetails imageOf(ComposeService service, Planned deploy) {
		return deploy.images().apply(deploy.model().imageOf(service.name()));
	}

	private static Set<String> writtenPaths(ComposeService service, Planned deploy) {
		Set<String> paths = new TreeSet<>();
		imageOf(service, deploy).volumePaths().forEach((path) -> paths.add(UnixPaths.clean(path)));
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
