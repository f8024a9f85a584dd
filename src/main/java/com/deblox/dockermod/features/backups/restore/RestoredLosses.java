package com.deblox.dockermod.features.backups.restore;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.features.backups.plan.RestorePlan;
import com.deblox.dockermod.features.backups.plan.RestoreRefusals;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.projectfiles.SavedProject;

/** Compares a restore with the data that was lost with hosts. */
public record RestoredLosses(LostParts parts) {

	/**
	 * Refuses a plan with which a service would start on other data in the place of the
	 * lost one.
	 */
	void check(RestoreRun run, SavedProject project, RestorePlan plan) {
		ProjectName name = new ProjectName(project.owner(), project.name());
		this.parts.checkRetired(name);
		if (!run.options().onlyFills()) {
			return;
		}
		List<String> lost = this.parts.missedBy(name, run.home())
			.flatMap((part) -> part.missing().stream())
			.map(LostPart.Data::source)
			.toList();
		Map<Boolean, List<String>> isLost = treesOf(run)
			.filter((one) -> !plan.isWritten(one.getValue()) && !UnixPaths.isIn(one.getKey(), run.options().leave()))
			.map(Map.Entry::getKey)
			.distinct()
			.collect(Collectors.groupingBy(lost::contains));
		if (isLost.containsKey(true)) {
			throw RestoreRefusals.because("a living host has " + String.join(", ", isLost.get(true))
					+ " in the place of the lost data: remove that if nobody needs it, or let 'dockermod backups restore --replace' set it aside");
		}
		if (isLost.containsKey(false) && treesOf(run).anyMatch((one) -> plan.isWritten(one.getValue()))) {
			run.report()
				.warn("The living hosts keep today's " + String.join(", ", isLost.get(false))
						+ ", so the project's data is from different times.");
		}
	}

	/** Returns each volume and folder of the archive, with its place there. */
	private static Stream<Map.Entry<String, String>> treesOf(RestoreRun run) {
		return Stream.concat(
				run.request()
					.mounts()
					.stream()
					.filter((mount) -> mount.isFolder() && !mount.tree().isEmpty())
					.map((mount) -> Map.entry(mount.source(), mount.tree())),
				run.request()
					.volumes()
					.stream()
					.filter((volume) -> !volume.isCopy() && !DockerFormat.isId(volume.name()))
					.map((volume) -> Map.entry(volume.name(), HostVolumes.tree(volume.name()))));
	}

	/**
	 * Notes a restore that has deployed a project. A mount that a label or an option has
	 * left out starts empty on purpose.
	 */
	void deployed(RestoreRun run, SavedProject project, RestorePlan plan) {
		ProjectName name = new ProjectName(project.owner(), project.name());
		List<String> written = plan.parts().stream().flatMap((part) -> part.sources().stream()).toList();
		List<LostPart.Data> own = this.parts.missedBy(name, run.home())
			.flatMap((part) -> part.missing().stream())
			.toList();
		this.parts.restored(name, run.home(), true,
				(data) -> isIn(data, written) || (own.contains(data) && isMounted(data, run)));
		this.parts.missedBy(name, run.home())
			.forEach((part) -> run.report()
				.fail("The backup lacks " + part.describeMissing() + ", which was lost with " + part.node()
						+ ": restore another backup, or give that up with 'dockermod backups create --forget "
						+ name.asArguments() + "'."));
	}

	private static boolean isMounted(LostPart.Data data, RestoreRun run) {
		return data.source().isEmpty()
				? run.request().containers().stream().anyMatch((one) -> data.services().contains(one.service()))
				: run.options().leave().contains(data.source())
						|| run.manifest().mounts().stream().anyMatch((mount) -> mount.source().equals(data.source()));
	}

	/**
	 * Notes a restore of only data. A folder can lack the database of which the archive
	 * has a dump.
	 */
	void written(RestoreRun run, List<String> volumes, List<String> folders) {
		SavedProject project = run.request().project();
		List<String> dumped = run.request()
			.dumps()
			.stream()
			.flatMap((dump) -> dump.replaces().stream())
			.flatMap((tree) -> Stream.ofNullable(MovedFolder.pathOfTree(tree)))
			.toList();
		this.parts.restored((project != null) ? new ProjectName(project.owner(), project.name()) : null, run.home(),
				false, (data) -> isIn(data, volumes) || (isIn(data, folders)
						&& dumped.stream().noneMatch((path) -> UnixPaths.isIn(path, List.of(data.source())))));
	}

	private static boolean isIn(LostPart.Data data, List<String> written) {
		return !data.source().isEmpty() && UnixPaths.isIn(data.source(), written);
	}

}
