/**
 * This host's part of the networks that span hosts: their links in the kernel, and the
 * names of their containers. {@link com.deblox.dockermod.features.overlay.Overlays} shows
 * how the parts work together.
 * <p>
 * An overlay is an ordinary bridge network on each host, with one more port: a VXLAN link
 * to the other hosts, through WireGuard. Docker's own overlay driver needs the quorum of
 * swarm mode. A port is published only on the container's host: otherwise, the server
 * would not see its client's address, and one project would take a port of all hosts.
 * <p>
 * Nobody assigns addresses in the tunnel: each host takes its own address and sets the
 * first four bits, which puts it into the reserved range 240.0.0.0/4. A host's key is on
 * no disk. It is not derived from the cluster's secret, because WireGuard accepts only
 * one key for a peer, so a new secret would break the tunnels. A node checks whether its
 * host can have an overlay only when it is asked for one, so a cluster without overlays
 * loads no module for them. If two sides of a network split choose the same slice, the
 * later host stays outside the network, and the doctor reports it.
 * <p>
 * To find out whether a silent host is up, a node connects to a closed port of its
 * gateway. After a reboot, the host has no link that could answer there, so the names of
 * its old containers do not come back. Aliases are hidden by a suffix, because a label
 * cannot change when a container joins a network later. Containers ask the daemon's name
 * server first and ours second, because the node has no right to enter a container's
 * namespace, and the daemon restarts containers without it.
 */
@ApplicationModule(id = "overlay",
		allowedDependencies = { "names", "problems", "tasks", "traffic", "index", "networks", "discovery", "membership",
				"peer", "bytes", "client", "docker", "engine", "findings", "formats", "labels", "linux", "storage" })
@NullMarked
package com.deblox.dockermod.features.overlay;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
