/**
 * Runs the program {@code docker compose} for callers, and keeps the files of their
 * projects.
 */
@ApplicationModule(allowedDependencies = { "updates", "recreation", "files", "placement", "routing", "index",
		"replication", "cluster", "web", "security", "docker", "settings", "engine" })
@NullMarked
package com.deblox.dockermod.compose;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
