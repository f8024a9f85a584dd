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
 * Nobody assigns addresses in the tunnel: a host has its own address there, with the
 * first four bits set, which lies in the reserved range 240.0.0.0/4. Its key is on no
 * disk, and does not follow from the cluster's secret, because a peer has only one key,
 * and a new secret would break the tunnels. Hosts are asked whether they can have an
 * overlay, so a cluster without overlays loads no module and runs no program. If two
 * sides of a network split choose the same slice, the later host stays outside the
 * network, and the doctor reports it.
 * <p>
 * To find out whether a silent host is up, a node connects to a closed port of its
 * gateway. After a reboot no link answers there, so the old names stay away. Aliases are
 * hidden by a suffix, because a label cannot change when a container joins a network
 * later. The name server stands behind the daemon's, because the node has no right to
 * enter a container's namespace, and the daemon restarts containers without it. The relay
 * reads only the queries that the node leaves unread, for which Docker would wait 4 s. A
 * copy of each query for the substitute would double the traffic.
 */
@ApplicationModule(id = "overlay",
		allowedDependencies = { "traffic", "index", "networks", "discovery", "membership", "peer", "client", "docker",
				"engine", "linux" })
@NullMarked
package com.deblox.dockermod.features.overlay;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
