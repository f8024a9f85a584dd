/**
 * Says what a compose project is. {@code ProjectDirectory} knows which ones exist, with
 * their homes and their needs, and {@code RecordsHome} where their records belong.
 * {@code Project} reads the services, init services, dependencies and shared namespaces
 * of one from its containers. Updates, moves, backups, failovers, deploys and prunes ask
 * them, so that they agree.
 */
@ApplicationModule(id = "projects",
		allowedDependencies = { "recreation", "traffic", "client", "engine", "formats", "labels", "tasks", "web",
				"membership", "index", "holds", "losses" })
@NullMarked
package com.deblox.dockermod.core.projects;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
