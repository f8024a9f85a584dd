/**
 * Follows a host from its loss to its return. {@code LossWatch} records what it had,
 * {@code LostDataGuard} keeps empty volumes from taking the place of its data, and
 * {@code HostReturn} retires what others have replaced. No node recovers anything by
 * itself, because a host that is only cut off still takes writes.
 * <p>
 * A returning host renames its replaced volumes, and removes the containers. Under their
 * old names and labels, they would give the project a second home.
 */
@ApplicationModule(id = "recovery",
		allowedDependencies = { "client", "compose", "deploys", "deploys :: extensions", "docker", "engine", "failover",
				"formats", "helpers", "holds", "index", "labels", "losses", "membership", "placement", "problems",
				"projects", "rest", "routing", "security", "tasks", "web" })
@NullMarked
package com.deblox.dockermod.features.recovery;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
