/**
 * The nodes' side of the nightly backup, whose job is a command: the cluster's own state,
 * the lease that admits one job at a time, the problem of a missed night, and the removal
 * of the copy with which a job tries a backup.
 * <p>
 * No node runs restic, so no node has the credentials that could delete the backups.
 */
@ApplicationModule(id = "nightly",
		allowedDependencies = { "archive", "backups :: records", "client", "deploys", "engine", "formats", "helpers",
				"holds", "labels", "membership", "placement", "problems", "projectfiles", "replication", "rest",
				"secrets", "security", "storage", "tasks", "web" })
@NullMarked
package com.deblox.dockermod.features.nightly;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
