package com.deblox.dockermod.features.audit;

import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.projects.ProjectFixtures;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.server.observability.SubjectIndex;
import com.deblox.dockermod.server.security.RoleRights;

import static org.mockito.Mockito.mock;

/**
 * Parts of this package for the tests of others.
 */
public final class AuditFixtures {

	private AuditFixtures() {
	}

	public static ClusterAudit audit(Cluster cluster) {
		return new ClusterAudit(cluster, new RoleRights());
	}

	public static SubjectIndex subjects(ContainerIndex containers, ResourceIndex resources) {
		return new IndexedSubjects(containers, resources, ProjectFixtures.directory(mock(), containers, mock()));
	}

}
