/**
 * Brings a node that was paused or cut off back into the largest part of its cluster.
 * <p>
 * Hazelcast's own merge first repairs the data that it then discards, takes the first
 * larger part that it finds, and can get stuck. So a node that misses half of the others,
 * or was paused, asks them on the port for streams which oldest member they follow. If
 * any member of the largest part does not answer, the merge is left to Hazelcast.
 * <p>
 * A node asks only those with which it has been in one cluster since its start. So each
 * restart needs a successful join before it, and no file has to count the restarts.
 */
@ApplicationModule(id = "rejoin",
		allowedDependencies = { "hazelcast", "membership", "peer", "engine", "linux", "shutdown", "tasks" })
@NullMarked
package com.deblox.dockermod.cluster.rejoin;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
