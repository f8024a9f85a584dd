/**
 * The filters of a host, which each request passes before it reaches the daemon.
 */
@ApplicationModule(id = "host",
		allowedDependencies = { "traffic", "audit", "backups", "builds", "failover", "files", "history", "leases",
				"limits", "logs", "moves", "overlay", "problems", "stats", "updates", "images", "index", "networks",
				"recreation", "rights", "membership", "rejoin", "docker", "engine", "deploys", "projectfiles",
				"snapshots", "ingress", "projects", "git", "recovery" })
@NullMarked
package com.deblox.dockermod.app.host;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
