/**
 * Moves a compose project, a container or a volume to another host, with its data, and
 * rebalances and empties nodes with such moves. Its public types are the selection and
 * the helpers that backups use, too.
 * <p>
 * {@code MovePlanner} finds what moves together, and {@code Move} writes the journal and
 * copies the data. After the stop, the copies get their real names, and one rename of the
 * journal makes the target the valid copy.
 * <p>
 * Helpers copy with {@code tar}, and compare their file lists with {@code sort} and
 * {@code comm}, so a node needs no memory for millions of files. They avoid Docker's
 * archive API, which cannot delete, and loses the owner of a volume's own folder,
 * extended attributes, holes and fractions of seconds. They avoid rsync, whose search
 * through the changed files of a database needs as much CPU time as a copy. A move avoids
 * {@code docker commit}, because compose would recreate a container that has another
 * image.
 * <p>
 * A repair first kills the processes that a crashed daemon has lost, because they would
 * write to a copy that counts as stopped. It checks again after the start, because the
 * daemon can lose that process too. The labels {@code dockermod.move} and
 * {@code dockermod.helper.stopped} are stored formats, which every later version must
 * read.
 */
@ApplicationModule(id = "moves",
		allowedDependencies = { "projects", "traffic", "compose", "images", "index", "networks", "placement",
				"provisioning", "recreation", "routing", "membership", "peer", "observability", "rest", "security",
				"web", "bytes", "client", "docker", "engine", "formats", "labels", "linux", "storage", "tasks" })
@NullMarked
package com.deblox.dockermod.features.moves;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
