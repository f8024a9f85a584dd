/**
 * Logs in to servers as root, for the commands that change them from another machine.
 */
@NullMarked
package com.deblox.dockermod.cli.servers;

import org.jspecify.annotations.NullMarked;
