/**
 * The limits of users and groups: what each owner uses on all hosts, and the refusal of
 * more.
 */
@ApplicationModule(
		allowedDependencies = { "index", "rights", "replication", "cluster", "docker", "settings", "engine" })
@NullMarked
package com.deblox.dockermod.limits;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
