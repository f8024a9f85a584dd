package com.deblox.dockermod.audit;

import com.deblox.dockermod.index.ContainerIndex;
import com.deblox.dockermod.index.ResourceIndex;
import com.deblox.dockermod.observability.SubjectIndex;
import com.deblox.dockermod.routing.Cluster;
import com.deblox.dockermod.security.RoleRights;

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
		return new IndexedSubjects(containers, resources);
	}

}
