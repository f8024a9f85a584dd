/**
 * Chooses the nodes for new containers.
 */
@ApplicationModule(allowedDependencies = { "routing", "index", "networks", "cluster", "docker", "settings", "engine" })
@NullMarked
package com.deblox.dockermod.placement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
