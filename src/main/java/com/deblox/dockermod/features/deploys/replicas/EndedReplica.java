package com.deblox.dockermod.features.deploys.replicas;

import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.DurableMap;

/**
 * A replica that somebody has stopped or removed, or that has done its work. Its JSON is
 * the format between nodes and on their disks.
 *
 * @param owner the owner of its project, or an empty string
 * @param name the name of its container
 * @param id the id of that container
 * @param ended the time of its end, in seconds since 1970, or 0 once it runs again
 */
public record EndedReplica(String owner, String project, String service, String name, String id, long ended,
		long changed) implements DurableMap.Value {

	static String prefixOf(ProjectName project, String service) {
		return String.join("/", project.owner(), project.name(), service, "");
	}

	@Override
	public String key() {
		return prefixOf(projectName(), this.service) + this.name;
	}

	ProjectName projectName() {
		return new ProjectName(this.owner, this.project);
	}

	EndedReplica revoked() {
		return new EndedReplica(this.owner, this.project, this.service, this.name, this.id, 0, this.changed);
	}

}
