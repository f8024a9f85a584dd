/**
 * Keeps the secrets of compose projects in the cluster. A variable is a secret that is
 * not hidden.
 * <p>
 * Each value is a version of its own that never changes, so the two sides of a split
 * cannot overwrite each other's. A container names its versions in a label, by random
 * ids: that tells who uses what, and nobody can guess a value against it.
 */
@ApplicationModule(id = "secrets",
		allowedDependencies = { "client", "engine", "formats", "labels", "membership", "observability", "replication",
				"rest", "routing", "security", "tasks", "web", "projects" })
@NullMarked
package com.deblox.dockermod.features.secrets;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
