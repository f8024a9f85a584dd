/**
 * Starts the services with a schedule as detached one-off containers. {@code Job} has the
 * decisions, and {@code Scheduler} carries them out.
 * <p>
 * It stores nothing of its own. The schedules are part of a project's last deploy, so
 * they follow rollbacks, moves and restores. The record of a run is written before its
 * container exists, and says up to which time the schedule is done. That includes its own
 * time only from the moment before a host is asked to start the container.
 */
@ApplicationModule(id = "schedules",
		allowedDependencies = { "client", "compose", "deploys", "deploys :: extensions", "deploys :: runs", "engine",
				"failover", "formats", "holds", "index", "labels", "membership", "problems", "projectfiles", "projects",
				"tasks", "web" })
@NullMarked
package com.deblox.dockermod.features.schedules;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
