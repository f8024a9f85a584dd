package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * One mount of a container, and what a move or a backup does with its data. Its JSON is
 * part of previews and of the manifest of a backup.
 *
 * @param service the compose service of the container, or an empty string
 * @param path the path in the container
 * @param type {@code volume}, {@code bind}, or another of Docker's types
 * @param source the name of the volume, or the path on the host
 * @param copy the place of the data in the copy, as {@code volumes/NAME} or
 * {@code folders/PATH}, or {@code null} if it has none
 * @param reason why the copy lacks the data
 * @param database the kind of the database in it that a backup copies while it runs
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MountReport(String dockerInstance, String container, String service, String path, String type,
		String source, @Nullable String copy, @Nullable String reason, @Nullable String database) {

	public MountReport with(@Nullable String reason, @Nullable String database) {
		return new MountReport(this.dockerInstance, this.container, this.service, this.path, this.type, this.source,
				this.copy, reason, database);
	}

	/**
	 * Lists each mount of each container. It starts from the containers, so that it also
	 * reports a mount that no rule of the selection covers.
	 * @param volumes the place in the copy for each volume that has one, by its name
	 * @param folders a selector that has chosen its folders
	 * @param missing gets a message for each mount whose data is absent without a reason
	 */
	public static List<MountReport> list(NodeName node, MoveSelection selection, Map<String, String> volumes,
			FolderSelector folders, Consumer<String> missing) {
		List<MountReport> reports = new ArrayList<>();
		for (ContainerDetails container : selection.containers()) {
			for (MountPoint mount : mountsOf(container)) {
				VolumeDetails volume = selection.volumes()
					.stream()
					.filter((each) -> mount.isVolume() && each.name().equals(mount.name()))
					.findFirst()
					.orElse(null);
				Fate fate = (volume != null) ? fateOf(volume, selection.order(), volumes, folders)
						: mount.isBind() ? folders.fateOf(MovedFolder.pathOf(mount)) : fateOf(mount.type());
				if (fate.equals(Fate.UNKNOWN)) {
					missing.accept(container.name() + " has a mount of the type " + mount.type() + " at "
							+ mount.destination() + ", whose data DockerMod cannot copy: copy it by hand.");
				}
				reports.add(new MountReport(node.value(), container.name(), container.label(Labels.SERVICE),
						mount.destination(), mount.type(), mount.sourceInSpec(), fate.copy(), fate.reason(), null));
			}
		}
		return reports;
	}

	/** Adds the mounts of {@code --tmpfs}, which Docker does not list with the others. */
	private static List<MountPoint> mountsOf(ContainerDetails container) {
		Map<String, MountPoint> mounts = new TreeMap<>();
		container.settings()
			.tmpfsPaths()
			.forEach((path) -> mounts.put(path, new MountPoint(
					JsonNodeFactory.instance.objectNode().put("Type", "tmpfs").put("Destination", path))));
		container.mounts().forEach((mount) -> mounts.put(mount.destination(), mount));
		return List.copyOf(mounts.values());
	}

	private static Fate fateOf(VolumeDetails volume, MoveOrder order, Map<String, String> copied,
			FolderSelector folders) {
		if (copied.containsKey(volume.name())) {
			return new Fate(copied.get(volume.name()), null);
		}
		if (order.leave().contains(volume.name())) {
			return Fate.stays(FolderSelector.LEFT);
		}
		if (HostVolumes.isFolder(volume)) {
			return folders.fateOf(UnixPaths.clean(VolumeStorage.of(volume.json()).folder()));
		}
		return HostVolumes.isShared(volume) ? Fate.stays("all hosts have its data") : fateOf(volume.option("type"));
	}

	private static Fate fateOf(String type) {
		return switch (type) {
			case "tmpfs" -> Fate.stays("it is a tmpfs, which is empty after each start");
			case "image" -> Fate.stays("it has the files of an image");
			default -> Fate.UNKNOWN;
		};
	}

	/** The place of some data in the copy, or the reason why it has none. */
	record Fate(@Nullable String copy, @Nullable String reason) {

		static final Fate UNKNOWN = stays("DockerMod cannot copy it");

		static Fate stays(String reason) {
			return new Fate(null, reason);
		}

	}

}
