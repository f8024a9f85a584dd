/**
 * Chooses the nodes for new containers.
 * <p>
 * The client's rules and what the container shares exclude nodes first, then
 * {@code LocalityFilter}, and only then the state of the nodes. So a container never
 * leaves its files because their host is lost or full. Folders mean those of the node
 * that received the request, unless the client's rules choose another one, and a create
 * is refused if its volume or network is elsewhere. The files of a container tell which
 * one it replaces, because a name can mean something else the next time.
 * <p>
 * The home of a project is the label {@code dockermod.home} of its containers and
 * networks, so the cluster knows it again after all nodes have stopped. A home that
 * followed from a hash of the name would change when a node joins or is lost.
 * <p>
 * Ports, affinities and reservations come from the daemons, because a shared map can be
 * late. A container that was only created holds no port, because it might never start.
 * {@code CpuQuota} is no reservation, because people set it far above the expected use.
 * The platform is a hard rule, because a daemon does not say whether it emulates others.
 * A preview runs the same code on copies of the loads and reservations, with claims that
 * nobody else sees.
 */
@ApplicationModule(id = "placement",
		allowedDependencies = { "tasks", "index", "networks", "routing", "membership", "capacity", "docker", "client",
				"engine", "formats", "labels", "linux", "settings", "holds" })
@NullMarked
package com.deblox.dockermod.core.placement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
