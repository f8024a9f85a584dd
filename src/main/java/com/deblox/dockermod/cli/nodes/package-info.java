/**
 * The commands of the help's group "Nodes".
 */
@NullMarked
package com.deblox.dockermod.cli.nodes;

import org.jspecify.annotations.NullMarked;
