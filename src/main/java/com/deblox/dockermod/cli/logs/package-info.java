/**
 * The command that prints the logs of containers, services and projects.
 */
@NullMarked
package com.deblox.dockermod.cli.logs;

import org.jspecify.annotations.NullMarked;
