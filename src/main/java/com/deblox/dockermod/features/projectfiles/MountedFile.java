package com.deblox.dockermod.features.projectfiles;

import java.util.List;

import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * One version of a project's file, as containers mount it. Other versions of the node
 * read the names of the components.
 *
 * @param volume the name of its volume
 * @param owner the owner of this volume, or an empty string for the administrators
 * @param path its name in this volume, which changes with the following components
 * @param name its name in the project
 * @param text its content
 * @param mode its permissions
 * @param user the uid of its owner in the container
 * @param group the gid of its group there
 * @param snapshot the file or folder that stands in the place of the text, or
 * {@code null}. It keeps its own mode and owner where those above are negative
 * @param secret the id of the secret's version that stands there, or {@code null}
 */
public record MountedFile(String volume, String owner, String path, String name, String text, long mode, long user,
		long group, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SnapshotId snapshot,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String secret) {

	/** Whether each host can get this file. A volume with data stays on its host. */
	public boolean isPortable() {
		return FileVolume.isName(this.volume);
	}

	/**
	 * Whether it is the copy of a snapshot or a secret, which a host has only while it
	 * may need it.
	 */
	boolean isCopy() {
		return UnixPaths.isIn(this.path, List.of(FileVolume.SNAPSHOTS, FileVolume.SECRETS));
	}

	/** Returns what containers mount of the volume: this file, or its folder. */
	public String subpath() {
		int end = this.path.indexOf('/', isCopy() ? this.path.indexOf('/') + 1 : 0);
		return (end < 0) ? this.path : this.path.substring(0, end);
	}

	public MountedFile in(String subpath) {
		return new MountedFile(this.volume, this.owner, subpath + this.path, this.name, this.text, this.mode, this.user,
				this.group, this.snapshot, this.secret);
	}

	MountedFile withText(String text) {
		return new MountedFile(this.volume, this.owner, this.path, this.name, text, this.mode, this.user, this.group,
				this.snapshot, this.secret);
	}

	/** Leaves out the text, which can hold secrets. */
	@Override
	public String toString() {
		return "MountedFile[" + this.volume + "/" + this.path + "]";
	}

}
