/**
 * The filters of a host, which each request passes before it reaches the daemon.
 */
@ApplicationModule(allowedDependencies = { "audit", "moves", "restarts", "leases", "compose", "recreation", "files",
		"builds", "problems", "index", "rights", "limits", "measures", "overlay", "images", "networks", "cluster",
		"docker", "engine" })
@NullMarked
package com.deblox.dockermod.host;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
