/**
 * The message bus, STOMP over WebSocket: the actions of the JSON API as messages, and the
 * events of the cluster.
 * <p>
 * The bus uses Spring's WebSocket handler without its broker, in which each connection
 * would hold 2 MiB of buffers, and events and replies would share a queue. Spring's
 * {@code BufferingStompDecoder} reads a frame without a length again for each part. The
 * handshake authenticates the client, because a token in STOMP's {@code passcode} would
 * leave it open to strangers. Compression would cost memory for each client, and no
 * browser needs SockJS.
 */
@ApplicationModule(id = "bus",
		allowedDependencies = { "actions", "events", "rest", "security", "web", "capacity", "engine", "settings",
				"shutdown", "tasks" })
@NullMarked
package com.deblox.dockermod.frontends.bus;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
