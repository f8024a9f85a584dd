/**
 * Requests from one node to another, and their responses.
 * <p>
 * A request needs no signature, because only a node with the secret can send one. It
 * names its target node, in case the address has gone to another host. Streams have a
 * port of their own, one below the members' port: at the clients' port, the clients' TLS
 * and address settings would also apply to nodes.
 */
@ApplicationModule(id = "peer",
		allowedDependencies = { "membership", "transport", "security", "bytes", "capacity", "docker", "engine",
				"shutdown" })
@NullMarked
package com.deblox.dockermod.cluster.peer;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
