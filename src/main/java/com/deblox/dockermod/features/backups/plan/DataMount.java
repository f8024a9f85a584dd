package com.deblox.dockermod.features.backups.plan;

import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedMount;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;

/**
 * A mount with data at the time of the backup.
 *
 * @param path the path in the container
 * @param source the name of the volume, or the path on the host
 * @param tree its place in the archive, or an empty string
 */
public record DataMount(String node, String container, String service, String path, String source, String tree) {

	static List<DataMount> allOf(BackupManifest manifest) {
		return manifest.mounts().stream().map(DataMount::of).filter(DataMount::hasData).toList();
	}

	static DataMount of(SavedMount mount) {
		String tree = mount.copy();
		String source = Objects.requireNonNullElse(MovedFolder.pathOfTree(tree),
				List.of("bind", "volume").contains(mount.type()) ? mount.source() : "");
		return new DataMount(mount.node(), mount.container(), mount.service(), mount.path(),
				source.startsWith("/") ? UnixPaths.clean(source) : source, tree);
	}

	public boolean isFolder() {
		return this.source.startsWith("/");
	}

	/** Whether the archive has only a copy of a volume whose data outlives the hosts. */
	boolean isOnOtherStorage() {
		return this.tree.equals(HostVolumes.tree(SavedVolume.nameOfCopy(this.source)));
	}

	private boolean hasData() {
		return !this.source.isEmpty()
				&& !(isFolder() ? HostPaths.isOfHost(this.source) : FileVolume.isName(this.source));
	}

	/** A folder that is not among the service's volumes is a config or a secret. */
	boolean isReadOnlyIn(ComposeModel model) {
		return model.service(this.service)
			.mounts()
			.filter((mount) -> mount.destination().equals(this.path))
			.findFirst()
			.map(ComposeMount::isReadOnly)
			.orElse(isFolder());
	}

}
