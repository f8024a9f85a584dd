/**
 * Moves a compose project, a container or a volume to another host, with its data, and
 * rebalances and empties nodes with such moves. Its public types are the selection and
 * the helpers that backups use, too.
 * <p>
 * {@code MovePlanner} finds what moves together, and {@code Move} writes the journal and
 * copies the data. After the stop, the copies get their real names, and one rename of the
 * journal makes the target the valid copy.
 * <p>
 * Helpers copy with {@code tar}, and compare their lists with {@code sort} and
 * {@code comm}, so millions of files need no memory of a node. Docker's archive API loses
 * the owner of a volume's own folder, extended attributes, holes and fractions of
 * seconds, and cannot delete. rsync does not shorten the downtime of a large database:
 * its search through the changed files needs as much CPU time as a copy. With
 * {@code docker commit} for the changed files, the container would get another image, and
 * compose would recreate it.
 * <p>
 * A repair first kills the processes that a crashed daemon has lost, because they would
 * write to a copy that counts as stopped. It looks again after the start, which can lose
 * another one. The labels {@code dockermod.move} and {@code dockermod.helper.stopped} are
 * stored formats, which every later version must read.
 */
@ApplicationModule(id = "moves",
		allowedDependencies = { "projects", "traffic", "compose", "images", "index", "networks", "placement",
				"provisioning", "recreation", "routing", "membership", "peer", "observability", "rest", "security",
				"web", "client", "docker", "engine", "linux", "tasks" })
@NullMarked
package com.deblox.dockermod.features.moves;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
