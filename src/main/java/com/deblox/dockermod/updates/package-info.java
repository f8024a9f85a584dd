/**
 * Updates the containers of the cluster: finds newer images, brings them to the hosts,
 * and lets the containers of a service take turns.
 */
@ApplicationModule(allowedDependencies = { "recreation", "provisioning", "placement", "routing", "tokens", "index",
		"rights", "images", "replication", "cluster", "observability", "security", "settings", "engine" })
@NullMarked
package com.deblox.dockermod.updates;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
