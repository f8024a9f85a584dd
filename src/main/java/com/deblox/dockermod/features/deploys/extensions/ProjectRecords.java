package com.deblox.dockermod.features.deploys.extensions;

import com.deblox.dockermod.base.labels.ProjectName;

/** What another feature remembers of a project, and gives up when that is purged. */
@FunctionalInterface
public interface ProjectRecords {

	/**
	 * Forgets a project whose containers are gone. A repeated purge calls it again. No
	 * other host has a project of this name and owner.
	 */
	void forget(ProjectName project);

}
