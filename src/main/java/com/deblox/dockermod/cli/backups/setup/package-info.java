/**
 * Sets up the repository, the settings and the timers, on one host or from a laptop.
 */
@NullMarked
package com.deblox.dockermod.cli.backups.setup;

import org.jspecify.annotations.NullMarked;
