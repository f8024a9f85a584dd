/**
 * Records the request for each container of this host, and recreates the container from
 * it: for an update, a move or a failover.
 * <p>
 * A create record is a file of the node and not a label, because a label would show
 * secrets, and an image can supply one. A create does not wait for the disk, so a power
 * failure in the second after it can cost the record.
 */
@ApplicationModule(id = "recreation",
		allowedDependencies = { "replication", "security", "client", "docker", "engine", "formats", "labels", "linux",
				"storage" })
@NullMarked
package com.deblox.dockermod.core.recreation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
