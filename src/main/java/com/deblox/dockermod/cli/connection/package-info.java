/**
 * Chooses the node and the credentials of a command, and sends its requests.
 */
@NullMarked
package com.deblox.dockermod.cli.connection;

import org.jspecify.annotations.NullMarked;
