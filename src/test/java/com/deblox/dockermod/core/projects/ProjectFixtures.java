package com.deblox.dockermod.core.projects;

import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ProjectHomes;

import static org.mockito.Mockito.mock;

/** Parts of this package for the tests of others. */
public final class ProjectFixtures {

	private ProjectFixtures() {
	}

	/** A directory whose index is empty, and that knows no records. */
	public static ProjectDirectory empty() {
		return directory(mock(), IndexFixtures.index(IndexFixtures.containers("a")), mock());
	}

	public static ProjectDirectory directory(Nodes nodes, ContainerIndex containers, StoredProjects stored) {
		return new ProjectDirectory(
				new ProjectHomes(nodes, containers, IndexFixtures.resourceIndex(IndexFixtures.resources("a"))), stored);
	}

}
