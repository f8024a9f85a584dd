/**
 * The JSON API, {@code POST /}: checks a message, runs its action on the cluster, and
 * writes the reply.
 */
@ApplicationModule(id = "actions",
		allowedDependencies = { "moves", "updates", "index", "placement", "provisioning", "rights", "routing",
				"templates", "membership", "observability", "rest", "security", "web", "capacity", "docker", "engine",
				"formats", "settings", "shutdown" })
@NullMarked
package com.deblox.dockermod.frontends.actions;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
