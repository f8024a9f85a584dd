/**
 * The last hour of each host and its containers: CPU, memory and disk, with marks for
 * deploys, restarts and moves.
 * <p>
 * Each node keeps its own in memory, and shares nothing until a client asks. It reads the
 * files of the cgroups, which costs a small part of what the daemon's stats do. The
 * service and the image both see these files. A node that does not, for example beside a
 * daemon in a virtual machine, asks the daemon for a few containers in each step.
 */
@ApplicationModule(id = "charts",
		allowedDependencies = { "stats", "events", "index", "routing", "membership", "replication", "rest", "capacity",
				"client", "docker", "engine", "formats", "labels", "tasks" })
@NullMarked
package com.deblox.dockermod.features.charts;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
