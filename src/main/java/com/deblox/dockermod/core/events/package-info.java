/**
 * The events of the cluster, and the clients that subscribe to them.
 * <p>
 * Each node notices the loss and the return of other nodes itself, so it can report them
 * even when it is cut off. The topic is an ordinary one: the buffer of Hazelcast's
 * reliable topic lives on one member, and a slow reader ends its listener. The events of
 * different nodes have no common order, which would cost a hop for each event, while the
 * hosts' clocks differ anyway.
 */
@ApplicationModule(id = "events",
		allowedDependencies = { "tasks", "membership", "capacity", "docker", "engine", "formats", "labels" })
@NullMarked
package com.deblox.dockermod.core.events;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
