/**
 * The commands for compose projects, from the help's group "Containers and projects".
 */
@NullMarked
package com.deblox.dockermod.cli.projects;

import org.jspecify.annotations.NullMarked;
