/**
 * Says what a compose project is, from the labels and specs of its containers: services,
 * one-off commands, init services, dependencies, and shared namespaces. Updates, moves,
 * backups, failovers and deploys ask it, so that they agree.
 */
@ApplicationModule(id = "projects",
		allowedDependencies = { "recreation", "traffic", "client", "engine", "formats", "labels", "tasks", "web" })
@NullMarked
package com.deblox.dockermod.core.projects;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
