/**
 * A request to a Docker engine: its caller, its deadline, its response, and the ways in
 * which it can fail.
 * <p>
 * A node executes exactly what it has checked. {@code DockerPath} decodes a path as a
 * daemon does, and no form reaches a daemon, which would let its fields replace checked
 * parameters.
 */
@ApplicationModule(id = "engine", allowedDependencies = { "linux" })
@NullMarked
package com.deblox.dockermod.base.engine;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
