/**
 * The web server of a node: its connectors, limits, streamed responses and errors.
 * <p>
 * An idle stream costs one virtual thread and two connections. A stream that the daemon
 * breaks off ends with a truncated chunk, so that the client sees an error.
 */
@ApplicationModule(id = "web", allowedDependencies = { "bytes", "capacity", "engine", "settings", "shutdown", "tasks" })
@NullMarked
package com.deblox.dockermod.server.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
