/**
 * Finds out what is wrong with the node of a host, or with the cluster.
 */
@ApplicationModule(allowedDependencies = { "restarts", "oidc", "tokens", "limits", "builds", "templates", "overlay",
		"images", "cluster", "discovery", "security", "docker", "settings", "linux", "engine" })
@NullMarked
package com.deblox.dockermod.doctor;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
