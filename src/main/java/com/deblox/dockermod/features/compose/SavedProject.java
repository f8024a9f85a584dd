package com.deblox.dockermod.features.compose;

import java.util.Map;

/**
 * The compose files of a project in the manifest of a backup. Its JSON is a stored
 * format.
 *
 * @param owner the user or the group that keeps the files, or an empty string for the
 * administrators
 * @param layout names compose files if the project has them in a folder of its host
 * @param files the contents by file name
 */
public record SavedProject(String name, String owner, ProjectLayout layout, Map<String, String> files) {

	/** Leaves out the files, which can hold secrets. */
	@Override
	public String toString() {
		return "SavedProject[" + this.name + "]";
	}

}
