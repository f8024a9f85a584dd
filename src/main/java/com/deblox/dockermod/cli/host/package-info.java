/**
 * The node of the host on which the command runs: the files that make it a member of a
 * cluster, and its service.
 */
@NullMarked
package com.deblox.dockermod.cli.host;

import org.jspecify.annotations.NullMarked;
