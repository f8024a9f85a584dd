/**
 * The nodes' side of the nightly backup, which a command runs: the cluster's own state,
 * the lease that admits one run at a time, the problem of a missed night, and the removal
 * of the copy with which a run tries a backup.
 * <p>
 * No node runs restic, so no node has the credentials that could delete the backups.
 */
@ApplicationModule(id = "nightly",
		allowedDependencies = { "archive", "backups :: records", "client", "deploys", "docker", "engine", "formats",
				"helpers", "holds", "labels", "losses", "membership", "placement", "problems", "projectfiles",
				"replication", "rest", "secrets", "security", "storage", "tasks", "web" })
@NullMarked
package com.deblox.dockermod.features.nightly;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
