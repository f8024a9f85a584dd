/**
 * Calls Docker's API for work that a node does itself, and reports the daemon's errors.
 */
@ApplicationModule(id = "client", allowedDependencies = { "engine", "formats", "labels" })
@NullMarked
package com.deblox.dockermod.base.client;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
