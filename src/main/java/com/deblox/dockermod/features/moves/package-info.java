/**
 * Moves a compose project, a container or a volume to another host, with its data, and
 * rebalances and empties nodes with such moves. Backups select their data as moves do.
 * <p>
 * {@code MovePlanner} finds what moves together, and {@code Move} writes the journal and
 * copies the data. After the stop, the copies get their real names, and one rename of the
 * journal makes the target the valid copy.
 * <p>
 * A move avoids {@code docker commit}, because compose would recreate a container that
 * has another image.
 * <p>
 * A repair first kills the processes that a crashed daemon has lost, because they would
 * write to a copy that counts as stopped. It checks again after the start, because the
 * daemon can lose that process too. The label {@code dockermod.move} is a stored format,
 * which every later version must read.
 */
@ApplicationModule(id = "moves",
		allowedDependencies = { "projects", "traffic", "images", "index", "networks", "placement", "provisioning",
				"recreation", "routing", "membership", "peer", "observability", "rest", "security", "web", "bytes",
				"client", "docker", "engine", "formats", "labels", "linux", "storage", "tasks", "deploys", "helpers",
				"deploys :: extensions", "projectfiles", "holds" })
@NullMarked
package com.deblox.dockermod.features.moves;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
