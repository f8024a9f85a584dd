/**
 * The audit records of this node in its files, and the search in those of all nodes.
 */
@ApplicationModule(allowedDependencies = { "restarts", "routing", "index", "cluster", "discovery", "observability",
		"web", "security", "engine" })
@NullMarked
package com.deblox.dockermod.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
