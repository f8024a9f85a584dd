/**
 * The builds of users: each user has a BuildKit of their own, in a container without
 * privileges, and the node stands between it and the user's client.
 */
@ApplicationModule(allowedDependencies = { "grpc", "rights", "routing", "images", "cluster", "discovery", "docker",
		"settings", "engine" })
@NullMarked
package com.deblox.dockermod.builds;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
