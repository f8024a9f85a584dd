/**
 * Makes sure that a container never runs on two hosts at once. A host may run it only
 * while it has a lease from the container's witnesses, and the guard of the host kills it
 * when the lease expires. A host without such containers sends no message.
 * <p>
 * A claim in a Hazelcast map would not do, because both sides of a network split can
 * claim. With all nodes as witnesses, a large cluster would send thousands of messages a
 * second, and each join would change the majority. A witness stores each term in the file
 * {@code leases}, which every later version must read. Otherwise, it would have to stay
 * silent for the longest lease after each start.
 * <p>
 * The guard is a shell script, so that root can read it in a minute. It kills, because
 * the alternatives fail: the node itself can be dead or hang, {@code docker stop} needs
 * the daemon and loses against {@code --restart always}, {@code docker inspect} and
 * {@code docker rm} hang on a frozen container, and behind a firewall rule the host still
 * writes to NFS for the container. Version 1 of cgroups cannot kill a group in one step.
 */
@ApplicationModule(id = "leases",
		allowedDependencies = { "membership", "peer", "engine", "labels", "settings", "shutdown", "storage", "tasks" })
@NullMarked
package com.deblox.dockermod.features.leases;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
