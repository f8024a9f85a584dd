/**
 * The problems of containers, nodes and disks, and the webhook that reports them.
 */
@ApplicationModule(allowedDependencies = { "updates", "index", "replication", "cluster", "security", "docker",
		"settings", "engine" })
@NullMarked
package com.deblox.dockermod.problems;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
