/**
 * The maps of which each node writes its own part and has a copy of all others, and how
 * the changes travel.
 */
@ApplicationModule(allowedDependencies = { "cluster", "engine" })
@NullMarked
package com.deblox.dockermod.replication;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
