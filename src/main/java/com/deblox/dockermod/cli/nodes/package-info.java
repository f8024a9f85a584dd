/**
 * The commands of the help's group "Nodes", and the files that make this host a member of
 * a cluster.
 */
@NullMarked
package com.deblox.dockermod.cli.nodes;

import org.jspecify.annotations.NullMarked;
