/**
 * Brings back the containers that a crash of the Docker daemon leaves stopped against
 * their restart policy.
 */
@ApplicationModule(id = "crashes", allowedDependencies = { "client", "docker", "engine", "tasks" })
@NullMarked
package com.deblox.dockermod.features.crashes;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
