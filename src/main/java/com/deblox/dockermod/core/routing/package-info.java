/**
 * The cluster as one engine: finds the node of a container, and asks several nodes at
 * once.
 * <p>
 * References resolve in Docker's order: full id, exact name, id prefix. A prefix such as
 * {@code db} can also be the name of a container that the index does not show yet, so all
 * daemons are asked if somebody has just claimed that name.
 * <p>
 * Another create takes over the claim on a name when its container is gone. A name that
 * several hosts had at once, from creates directly at their daemons, stays free on each
 * of them, because compose and Watchtower remove a container before they give its name to
 * the next one.
 * <p>
 * Questions that only help to choose a node have short deadlines. A daemon that missed
 * one is asked without a limit only if no other one has the container's image, or room
 * for it.
 */
@ApplicationModule(id = "routing",
		allowedDependencies = { "index", "membership", "peer", "security", "bytes", "capacity", "client", "docker",
				"engine", "formats", "labels", "settings", "storage" })
@NullMarked
package com.deblox.dockermod.core.routing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
