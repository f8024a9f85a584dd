/**
 * Domains with HTTPS. The nodes own the routes and the certificates, and an unmodified
 * Traefik on each ingress host carries the bytes, also while its node restarts. It gets
 * neither Docker's socket nor a token, only one file.
 * <p>
 * Each node reports its containers that have a domain. The reports are stored, so an
 * ingress host also knows the replicas of a node that is down. Whether such a replica
 * still serves is decided by a connection to it, and not by the membership of its node.
 * <p>
 * A route leads to a port that only its replica has, so a stale route reaches nobody: see
 * {@code RoutePorts}. Fixed addresses would miss the containers that are created directly
 * at the daemon, and before Docker 28 a container inherits the MAC address with the IP
 * address. A second address would miss an application that listens at its host name.
 * <p>
 * Only an administrator's order starts a DNS challenge. lego runs it in a short-lived
 * helper, because it knows the providers and has an exit status. Its certificate is
 * stored as an added one, so nothing that serves certificates knows of the order.
 * <p>
 * The answer to an HTTP challenge follows from its token and the account's key, so each
 * ingress host can give it without knowing of the order. Without an ingress host, no task
 * of this package has a timer, and none calls the daemon.
 */
@ApplicationModule(id = "ingress",
		allowedDependencies = { "bytes", "client", "docker", "engine", "findings", "formats", "helpers", "holds",
				"index", "labels", "linux", "membership", "networks", "outgoing", "provisioning", "recreation",
				"replication", "rest", "routing", "security", "settings", "tasks", "traffic", "web", "tokens",
				"compose", "projectfiles", "deploys", "deploys :: extensions", "problems", "projects" })
@NullMarked
package com.deblox.dockermod.features.ingress;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
