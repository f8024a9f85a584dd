/**
 * The JSON action protocol, {@code POST /}: checks a message, runs its action on the
 * cluster, and writes the reply.
 */
@ApplicationModule(allowedDependencies = { "moves", "updates", "provisioning", "placement", "routing", "templates",
		"index", "rights", "cluster", "web", "observability", "security", "docker", "shutdown", "engine" })
@NullMarked
package com.deblox.dockermod.actions;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
