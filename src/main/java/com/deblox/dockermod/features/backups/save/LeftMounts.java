package com.deblox.dockermod.features.backups.save;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedMount;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.features.backups.databases.ForeignDatabases;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.moves.MountReport;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MoveSelection;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the label {@value Labels#BACKUP_LEAVE}. It speaks only for its own container,
 * so the backup keeps the data that another one mounts without it.
 *
 * @param rest the selection as if the containers lacked these mounts
 * @param reports the mounts that the labels name
 */
public record LeftMounts(MoveSelection rest, List<MountReport> reports) {

	/**
	 * Reads the labels.
	 * @param foreign the reasons for the volumes and folders of {@link ForeignDatabases},
	 * which are left out, too
	 * @param errors gets the paths that are no mounts
	 */
	public static LeftMounts of(MoveSelection all, NodeName node, Function<ContainerDetails, String> labels,
			Map<String, String> foreign, Consumer<String> errors) {
		List<MountReport> reports = new ArrayList<>();
		List<ContainerDetails> containers = new ArrayList<>();
		for (ContainerDetails container : all.containers()) {
			List<String> paths = new ArrayList<>(UnixPaths.split(labels.apply(container)));
			ObjectNode json = (ObjectNode) container.json().deepCopy();
			ArrayNode kept = json.putArray("Mounts");
			container.mounts().forEach((mount) -> {
				// a deploy needs its own files
				if ((paths.remove(mount.destination()) || foreign.containsKey(mount.sourceInSpec()))
						&& !FileVolume.isName(mount.name()) && !isSubject(mount, all.order())) {
					reports.add(new MountReport(node.value(), container.name(), container.label(Labels.SERVICE),
							mount.destination(), mount.type(), mount.sourceInSpec(), null,
							foreign.getOrDefault(mount.sourceInSpec(), SavedMount.LEFT_BY_LABEL), null));
				}
				else {
					kept.add(mount.json());
				}
			});
			paths.forEach((path) -> errors.accept("The label " + Labels.BACKUP_LEAVE + " of " + container.name()
					+ " names " + BadRequests.shown(path) + ", where it has no mount: name some of "
					+ container.mounts().map(MountPoint::destination).sorted().toList() + "."));
			containers.add(new ContainerDetails(json));
		}
		List<String> needed = containers.stream()
			.flatMap((container) -> Stream.concat(container.mounts().map(MountPoint::sourceInSpec),
					projectFiles(container)))
			.flatMap((source) -> withFolder(source, all))
			.toList();
		List<String> left = Stream.concat(reports.stream().map(MountReport::source), foreign.keySet().stream())
			.flatMap((source) -> withFolder(source, all))
			.distinct()
			// any other folder is saved only if a link of the remaining mounts leads
			// there
			.filter((source) -> !source.startsWith("/") || UnixPaths.isIn(source, needed))
			.filter((source) -> needed.stream().noneMatch((other) -> UnixPaths.isIn(other, List.of(source))))
			.toList();
		return new LeftMounts(new MoveSelection(all.order().leaving(left), containers, all.volumes(), all.others()),
				reports);
	}

	private static boolean isSubject(MountPoint mount, MoveOrder order) {
		return order.kind().equals(MoveOrder.VOLUME) && order.name().equals(mount.name());
	}

	private static Stream<String> projectFiles(ContainerDetails container) {
		return Optional.ofNullable(ProjectLayout.ofLabels(container.labels()))
			.stream()
			.flatMap((layout) -> Stream.of(layout.composeFiles(), layout.envFiles(), List.of(".", ".env"))
				.flatMap(List::stream)
				.map((file) -> UnixPaths.resolve(layout.folder(), file)));
	}

	/** A volume can stand for a folder of the host. A tmpfs has no source. */
	private static Stream<String> withFolder(String source, MoveSelection all) {
		return Stream
			.concat(Stream.of(source),
					all.volumes()
						.stream()
						.filter((volume) -> volume.name().equals(source) && HostVolumes.isFolder(volume))
						.map((volume) -> VolumeStorage.of(volume.json()).folder()))
			.map(UnixPaths::clean)
			.filter((path) -> !path.isEmpty());
	}

}
