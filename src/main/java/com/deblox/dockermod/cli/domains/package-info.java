/**
 * The commands for domains, their certificates, and the hosts that serve them.
 */
@NullMarked
package com.deblox.dockermod.cli.domains;

import org.jspecify.annotations.NullMarked;
