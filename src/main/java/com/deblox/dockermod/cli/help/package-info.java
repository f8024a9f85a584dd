/**
 * Describes the commands: the manual page, the completion script, and the hints after a
 * wrong usage.
 */
@NullMarked
package com.deblox.dockermod.cli.help;

import org.jspecify.annotations.NullMarked;
