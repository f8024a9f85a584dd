/**
 * {@code dockermod cluster install}, which makes a cluster of servers that have only ssh.
 * <p>
 * It first looks ({@code Facts}), then decides without any side effect ({@code Planner}),
 * and then acts ({@code Installation}). It stores nothing, and reads each server's state
 * anew. So one command installs, goes on after a failure, adds a server, and upgrades.
 * All that needs Linux runs on the servers, from the scripts in the resource folder
 * {@code install}.
 */
@NullMarked
package com.deblox.dockermod.cli.install;

import org.jspecify.annotations.NullMarked;
