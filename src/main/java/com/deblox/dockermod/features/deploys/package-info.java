/**
 * Deploys compose projects, rolls them back, and removes them.
 * <p>
 * {@code Projects} sends a request to the node that does the work. There,
 * {@code DraftChecker} loads the files, {@code DeployPlanner} decides how each service
 * changes, and {@code Rollout} replaces the containers. {@code DeploySettlement} then
 * keeps one of the two versions, also after a crash.
 */
@ApplicationModule(id = "deploys",
		allowedDependencies = { "bytes", "capacity", "client", "compose", "engine", "formats", "index", "labels",
				"linux", "membership", "networks", "observability", "projectfiles", "projects", "provisioning",
				"recreation", "replication", "rest", "rights", "routing", "security", "tasks", "traffic", "updates",
				"web", "holds", "limits", "docker", "helpers", "snapshots", "secrets", "problems" })
@NullMarked
package com.deblox.dockermod.features.deploys;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
