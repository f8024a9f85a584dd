/**
 * The live stats of containers and hosts: CPU, memory, network and disk.
 */
@ApplicationModule(id = "stats",
		allowedDependencies = { "routing", "streams", "membership", "rest", "security", "web", "bytes", "docker",
				"engine" })
@NullMarked
package com.deblox.dockermod.features.stats;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
