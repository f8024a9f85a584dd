/**
 * Lets only one change at a time work on a compose project, a container or a volume, and
 * ends the changes that something has interrupted.
 * <p>
 * A change takes a {@code Hold} before it pulls or writes, and keeps it as long as its
 * journal exists. Each node writes only its own holds, into a map that all nodes keep on
 * their disks. A lock of Hazelcast is no alternative, because it ends with its node,
 * while the half-changed containers stay. The journals have the last word:
 * {@code ChangeRecovery} gives a hold to each journal that lacks one, and frees the
 * others.
 * <p>
 * Both sides of a network split can take a hold. Failovers and the requests of Docker's
 * API take none, but a prune spares what is held.
 */
@ApplicationModule(id = "holds",
		allowedDependencies = { "client", "docker", "engine", "formats", "index", "labels", "membership", "replication",
				"tasks" })
@NullMarked
package com.deblox.dockermod.core.holds;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
