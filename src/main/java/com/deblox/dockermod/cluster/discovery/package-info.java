/**
 * How the nodes find each other, and which nodes form a cluster together.
 * <p>
 * A node that finds another secret or wire generation exits, and starts no second
 * cluster. The exception is when more nodes start with its secret than have another one:
 * a single host that missed a new secret must not keep all others down after a power cut.
 * The wire generation is not a part of the cluster's name, because Hazelcast would then
 * take the others for another cluster, and the node would go on alone.
 */
@ApplicationModule(id = "discovery",
		allowedDependencies = { "hazelcast", "transport", "security", "docker", "engine", "linux", "settings",
				"storage" })
@NullMarked
package com.deblox.dockermod.cluster.discovery;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
