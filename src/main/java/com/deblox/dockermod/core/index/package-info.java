/**
 * The index of the cluster: which node has which container, volume and network.
 * <p>
 * The time of a container's last change of state comes from the daemon's event.
 * Inspecting the containers would cost a request for each one at each start of a node.
 * Docker 20.10 reports the exit of a container before it lists it, so the tracker looks
 * again until the list agrees with the event. The options of a volume can contain
 * passwords, so the index has only their hash, and a node that needs the volume asks the
 * daemon.
 */
@ApplicationModule(id = "index",
		allowedDependencies = { "networks", "recreation", "membership", "replication", "bytes", "docker", "engine",
				"formats", "labels", "settings", "storage", "tasks", "client" })
@NullMarked
package com.deblox.dockermod.core.index;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
