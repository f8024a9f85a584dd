/**
 * The merged logs of containers on any nodes, and the search in them at the container's
 * host.
 * <p>
 * The daemons have the lines, and there is no index. A host copies a log only when a node
 * removes its container. A parameter of the removal asks for that, so each recovery that
 * repeats a removal keeps the log too.
 * <p>
 * A log is read to its end and then followed from there, because in one request Docker
 * does not say where the new lines begin. All logs of a client hold 2 MiB together, and
 * the rest stays with the daemons. Old lines wait 5 s for a silent node, and new lines
 * wait 300 ms for each other.
 * <p>
 * Over HTTP, a slow client gets everything at its own speed. A browser cannot slow its
 * WebSocket down, so it gets at most 20 messages a second, and the number of lines that
 * did not fit. Logs do not use the message bus, which disconnects a client that leaves 1
 * MiB unread.
 */
@ApplicationModule(id = "logs",
		allowedDependencies = { "index", "routing", "streams", "rest", "security", "web", "bytes", "capacity", "docker",
				"engine", "formats", "client", "labels", "membership", "settings", "storage", "tasks", "holds",
				"replication" })
@NullMarked
package com.deblox.dockermod.features.logs;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
