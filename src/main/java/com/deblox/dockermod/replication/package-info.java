/**
 * The maps of which each node has a copy: large ones in shards, and those that the nodes
 * also keep on their disks.
 */
@ApplicationModule(allowedDependencies = { "cluster", "discovery", "security", "engine" })
@NullMarked
package com.deblox.dockermod.replication;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
