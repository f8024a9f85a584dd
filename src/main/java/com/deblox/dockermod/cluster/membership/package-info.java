/**
 * The nodes of the cluster, their state, and the maps that they share.
 * <p>
 * Entry events can get lost while members come and go. So the first member reads the
 * mirrored maps again at once, 5 s and 30 s after a change of members, 2 s after a join,
 * and every ten minutes. After a network split, Hazelcast discards the maps of the
 * smaller side, whose nodes restore their entries. Hazelcast's QueryCache missed updates
 * after a split and needed more memory, and its ReplicatedMap cannot restore what only
 * one node remembers.
 * <p>
 * A host stays the same while two of its name, engine id and address do. No single mark
 * is enough: a clone copies the engine id and all files, and a new installation has none.
 * <p>
 * If two hosts lose only each other, the oldest member removes one of them. That host
 * goes on alone until it reaches all others. Meanwhile it tries to return once a minute,
 * because an unreachable host can also be dead. A third node that passed on their
 * requests would not help: parts of the shared maps are on either host, so creates would
 * still fail.
 */
@ApplicationModule(id = "membership",
		allowedDependencies = { "linux", "discovery", "bytes", "docker", "engine", "settings", "shutdown", "storage",
				"tasks" })
@NullMarked
package com.deblox.dockermod.cluster.membership;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
