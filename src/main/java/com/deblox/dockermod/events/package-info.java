/**
 * The events of the cluster, and the clients that subscribe to them.
 */
@ApplicationModule(allowedDependencies = { "restarts", "cluster", "rights", "docker", "engine" })
@NullMarked
package com.deblox.dockermod.events;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
