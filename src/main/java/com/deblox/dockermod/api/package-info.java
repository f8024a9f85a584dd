/**
 * The API of the cluster itself, {@code /cluster/**}: nodes, containers, events,
 * templates, tokens, files, draining a node, moves and backups, and the preview of a
 * placement.
 */
@ApplicationModule(allowedDependencies = { "audit", "compose", "actions", "moves", "restarts", "updates", "doctor",
		"events", "streams", "routing", "templates", "tokens", "limits", "problems", "index", "cluster", "web",
		"observability", "security", "engine" })
@NullMarked
package com.deblox.dockermod.api;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
