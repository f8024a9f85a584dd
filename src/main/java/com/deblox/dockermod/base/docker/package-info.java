/**
 * The Docker daemon of this host: requests to it, its events, and its health.
 * <p>
 * Only docker-java's HTTP client is used. Its typed calls drop unknown fields, and the
 * whole library would cost disk and memory, so only tests use it, as a client. Streams
 * use a plain socket, because docker-java has no half-close, loses the status of errors,
 * and hangs when a live stream is closed. Data that a client does not read stays with the
 * daemon.
 */
@ApplicationModule(id = "docker",
		allowedDependencies = { "bytes", "capacity", "engine", "formats", "labels", "linux", "settings", "tasks" })
@NullMarked
package com.deblox.dockermod.base.docker;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
