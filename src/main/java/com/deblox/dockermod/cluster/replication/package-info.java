/**
 * The maps of which each node has a copy: large ones in shards, and those that the nodes
 * also keep on their disks.
 * <p>
 * A node offers each peer the changes of its shard since the version that the peer has
 * confirmed, or the whole shard if the log does not reach back that far. No timer
 * compares anything. A node that starts continues the shard of its last process, so the
 * others get only what changed meanwhile. When a node is lost, each node tells the first
 * member which version of that shard it has, and those that are behind get the rest. The
 * first member also completes that shard in Hazelcast's map. An edit of a lost node's
 * shard makes a new version for all. After a network split, all nodes tell their
 * versions, and send the changes since then.
 * <p>
 * Copies are compared by version and not by hashes, because two versions of DockerMod see
 * different fields, and would never agree. Sending all changes through the oldest member
 * would save messages, but would stop the index of all nodes while that member hangs.
 * <p>
 * A durable map has no owner for a key, so times order its values, and only the map
 * computes them. It never undoes a change that the disk refuses, because the other nodes
 * may have stored it. Each value declares whether that is an error, and not each map,
 * because one map has both settings and what the nodes can find out again.
 */
@ApplicationModule(id = "replication",
		allowedDependencies = { "membership", "security", "bytes", "engine", "storage", "tasks" })
@NullMarked
package com.deblox.dockermod.cluster.replication;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
