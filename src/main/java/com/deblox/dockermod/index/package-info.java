/**
 * The index of containers: which node has which container.
 */
@ApplicationModule(allowedDependencies = { "recreation", "replication", "cluster", "discovery", "rights", "networks",
		"docker", "settings", "engine" })
@NullMarked
package com.deblox.dockermod.index;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
