/**
 * Creates containers on the chosen nodes, with the image, the networks and the name that
 * each one needs.
 * <p>
 * A create that certainly did not happen goes to another node. One that may have happened
 * is never repeated: its error carries the request id, which is also a label of the
 * container.
 * <p>
 * Images are copied before a build, because BuildKit's {@code FROM} travels inside the
 * client's session, and a builder takes an image that it lacks from a public registry. A
 * new overlay gets a second host at once, because a project that runs on one host would
 * otherwise lose its names during each upgrade of that node.
 */
@ApplicationModule(id = "provisioning",
		allowedDependencies = { "images", "index", "networks", "placement", "rights", "routing", "membership", "peer",
				"bytes", "capacity", "client", "docker", "engine", "formats", "labels", "settings", "tasks" })
@NullMarked
package com.deblox.dockermod.core.provisioning;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
