/**
 * The commands for containers and their data, from the help's group "Containers and
 * projects".
 */
@NullMarked
package com.deblox.dockermod.cli.containers;

import org.jspecify.annotations.NullMarked;
