package com.deblox.dockermod.features.deploys.extensions;

import com.deblox.dockermod.core.projects.ProjectId;

/** What another feature remembers of a project, and gives up when that is purged. */
@FunctionalInterface
public interface ProjectRecords {

	/**
	 * Forgets a project whose containers are gone. A repeated purge calls it again.
	 * @param project no other host has a project of this name and owner
	 */
	void purge(ProjectId project);

}
