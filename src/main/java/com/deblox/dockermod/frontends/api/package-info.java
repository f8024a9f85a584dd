/**
 * The API of the cluster itself, {@code /cluster/**}: nodes and their drain, containers,
 * events, templates, tokens, and the preview of a placement. Features add their own
 * controllers.
 * <p>
 * {@code openapi.json} is written by hand, and tests compare it with the code in both
 * directions. springdoc could not read the actions, which have no controller methods, and
 * would cost memory in each node. A drain ends with its client, because somebody would
 * otherwise have to find it and stop it.
 */
@ApplicationModule(id = "api",
		allowedDependencies = { "traffic", "actions", "doctor", "failover", "moves", "events", "index", "routing",
				"templates", "tokens", "membership", "observability", "rest", "security", "web", "capacity", "client",
				"engine", "formats", "labels", "discovery", "projects" })
@NullMarked
package com.deblox.dockermod.frontends.api;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
