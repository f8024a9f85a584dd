/**
 * The resource limits of users and groups: tracks what each owner uses on all hosts, and
 * refuses requests that would exceed a limit.
 * <p>
 * Claims take the place of a lock, which would need a leader or a quorum, and of a
 * counter, which would drift away from the daemons. A request is refused if it does not
 * fit even without the claims of others. After the daemon's answer, the host replaces the
 * claim by what the daemon has. In a network split, each side goes on with what it knew.
 * <p>
 * A container that replaces another counts once while at most one runs, so an owner at
 * the limit can still update. A container that a node stops keeps its room as a
 * reservation, which a replacement of the same name can use; a restart of the node
 * forgets it. A lost host counts for five minutes: a node that restarts keeps its
 * containers, but if the host stays away, its owners need their limits elsewhere. The
 * default limits are a file that only a new installation writes, so an upgrade stops
 * nothing that works. Disk space has no limit, because Docker has no quota without a
 * special file system.
 */
@ApplicationModule(id = "limits",
		allowedDependencies = { "index", "tokens", "membership", "replication", "rest", "security", "bytes", "client",
				"docker", "engine", "findings", "formats", "labels", "settings", "storage", "tasks" })
@NullMarked
package com.deblox.dockermod.features.limits;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
