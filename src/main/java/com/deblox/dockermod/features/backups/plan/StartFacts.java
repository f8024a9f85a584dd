package com.deblox.dockermod.features.backups.plan;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.projectfiles.SavedProject;

/**
 * What the plan of a restore knows if it starts the project.
 *
 * @param project the files to deploy
 * @param deploy what their deploy would do
 * @param up the hosts that can get containers
 * @param placements the host to which the rules of a service send it, or none
 * @param spanning the services with a network that spans hosts
 * @param shared the mounted paths that all hosts share
 * @param newNames an unused name for each anonymous volume of the archive
 */
public record StartFacts(HostFacts hosts, SavedProject project, ProjectStarts.Preview deploy, List<NodeName> up,
		Answers<Preference, List<NodeName>> placements, List<String> spanning, List<String> shared,
		Map<String, String> newNames) {

	/** A service, and the host that it takes if its rules allow that. */
	public record Preference(String service, NodeName host) {
	}

}
