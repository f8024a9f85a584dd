/**
 * Live output for clients, as lines of JSON over HTTP or a WebSocket, and the containers
 * that it is about.
 */
@ApplicationModule(id = "streams",
		allowedDependencies = { "index", "routing", "membership", "security", "web", "bytes", "capacity", "client",
				"engine", "formats", "tasks" })
@NullMarked
package com.deblox.dockermod.core.streams;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
