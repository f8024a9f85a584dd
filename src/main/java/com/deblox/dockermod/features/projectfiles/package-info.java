/**
 * Stores the files of compose projects, and brings them to the hosts whose containers
 * mount them.
 * <p>
 * The nodes store the files, because a daemon has no safe place for them. A label is lost
 * with its host and with {@code down}, and cannot change without a new container, and a
 * prune deletes volumes and images that only hold a label. The store keeps each version
 * that a container still mounts. A folder on the host stays the source of truth, because
 * the next {@code docker compose up} there would otherwise revert a change from the web
 * UI.
 * <p>
 * {@code FolderPlan} decides what a deploy overwrites in that folder, and what its
 * rollback takes back.
 */
@ApplicationModule(id = "projectfiles",
		allowedDependencies = { "bytes", "client", "docker", "engine", "findings", "files", "formats", "index",
				"labels", "linux", "membership", "replication", "routing", "settings", "web", "helpers",
				"filesnapshots", "secrets", "tasks", "projects" })
@NullMarked
package com.deblox.dockermod.features.projectfiles;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
