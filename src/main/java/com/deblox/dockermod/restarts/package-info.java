/**
 * Restarts the containers of a lost host on other hosts, if they ask for it, and lets
 * compose replace the others.
 */
@ApplicationModule(allowedDependencies = { "leases", "recreation", "provisioning", "placement", "routing", "index",
		"peer", "rights", "networks", "replication", "cluster", "security", "docker", "shutdown", "engine" })
@NullMarked
package com.deblox.dockermod.restarts;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
