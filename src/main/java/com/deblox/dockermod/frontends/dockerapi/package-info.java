/**
 * The Docker Engine API for the whole cluster: routes, merged answers, streams.
 * <p>
 * Lists come from the daemons at that moment, and not from the index. A pull and a load
 * run on all daemons, because a create may go to any node. The daemons filter the events
 * themselves, because Docker's filters differ by version. Builds do not all go to one
 * node, whose loss would take all caches.
 * <p>
 * A {@code network connect} to a bridge of another host is refused even for a container
 * that has never started. The container cannot go there instead: no daemon creates a
 * container with a given id, and an alias for the id would silently miss the client's
 * filters and events.
 */
@ApplicationModule(id = "dockerapi",
		allowedDependencies = { "client", "traffic", "builds", "failover", "recovery", "images", "index", "networks",
				"placement", "provisioning", "rights", "routing", "membership", "observability", "security", "web",
				"bytes", "capacity", "docker", "engine", "formats", "labels", "tasks", "secrets", "projects", "git" })
@NullMarked
package com.deblox.dockermod.frontends.dockerapi;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
