/**
 * The Docker Engine API for the whole cluster: routes, merged answers, streams.
 */
@ApplicationModule(allowedDependencies = { "builds", "restarts", "provisioning", "placement", "routing", "index",
		"rights", "images", "networks", "cluster", "web", "observability", "security", "docker", "engine" })
@NullMarked
package com.deblox.dockermod.dockerapi;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
