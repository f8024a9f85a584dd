package com.deblox.dockermod.features.projectfiles;

import com.deblox.dockermod.base.labels.FileVolume;

/**
 * One version of a project's file, as containers mount it. Other versions of the node
 * read the names of the components.
 *
 * @param volume the name of its volume
 * @param owner the owner of this volume, or an empty string for the administrators
 * @param path its name in this volume, which contains a hash of the following components
 * @param name its name in the project
 * @param text its content
 * @param mode its permissions
 * @param user the uid of its owner in the container
 * @param group the gid of its group there
 */
public record MountedFile(String volume, String owner, String path, String name, String text, long mode, long user,
		long group) {

	/** Whether each host can get this file. A volume with data stays on its host. */
	public boolean isPortable() {
		return FileVolume.isName(this.volume);
	}

	/** Returns what containers mount of the volume: this file, or its folder. */
	public String subpath() {
		return this.path.split("/", 2)[0];
	}

	public MountedFile in(String subpath) {
		return new MountedFile(this.volume, this.owner, subpath + this.path, this.name, this.text, this.mode, this.user,
				this.group);
	}

	MountedFile withText(String text) {
		return new MountedFile(this.volume, this.owner, this.path, this.name, text, this.mode, this.user, this.group);
	}

	/** Leaves out the text, which can hold secrets. */
	@Override
	public String toString() {
		return "MountedFile[" + this.volume + "/" + this.path + "]";
	}

}
