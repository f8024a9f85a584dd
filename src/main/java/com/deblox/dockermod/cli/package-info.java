/**
 * The {@code dockermod} command. It sends HTTP requests to a node, prints the results,
 * signs users in, and makes this host a member of a cluster.
 * <p>
 * Its folders follow the groups of its help, and share a connection and an output. A
 * command gets both from an {@code Invocation}, and does not know the main command.
 * <p>
 * {@code cluster join} reads the invitation from standard input, so that the secret is in
 * no process list. With a join token as in swarm mode, a host would have to answer
 * strangers. The command writes {@code cluster.yaml}, which the user's own settings
 * override. It leaves {@code application.yaml} and {@code hazelcast.yaml} alone, because
 * their comments would be lost, and dpkg would ask about them at each upgrade.
 * <p>
 * The command writes docker contexts itself. {@code docker context create} would need the
 * docker command on the administrator's host, and a second copy of the key.
 */
@ApplicationModule(id = "cli",
		allowedDependencies = { "doctor", "tokens", "security", "archive", "bytes", "docker", "engine", "findings",
				"formats", "labels", "linux", "settings" })
@NullMarked
package com.deblox.dockermod.cli;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.ApplicationModule;
