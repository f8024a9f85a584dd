/**
 * What the controllers of the cluster's API share: request bodies, responses, and the
 * audit of a request.
 */
@ApplicationModule(id = "rest",
		allowedDependencies = { "observability", "security", "web", "engine", "formats", "settings" })
@NullMarked
package com.deblox.dockermod.server.rest;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
