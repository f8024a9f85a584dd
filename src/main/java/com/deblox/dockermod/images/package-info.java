/**
 * The images of this host's daemon: which node has the newest image of a tag.
 */
@ApplicationModule(allowedDependencies = { "replication", "cluster", "discovery", "docker", "engine" })
@NullMarked
package com.deblox.dockermod.images;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
