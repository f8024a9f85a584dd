/**
 * The name server of the spread networks: a small process beside the node, so that
 * running containers need no node. The node writes a
 * {@link com.deblox.dockermod.features.names.NameTable} into a file, and the process
 * answers from it. The process loads only this package and a few plain classes, because
 * Spring, Jackson or a logger would double its memory.
 * <p>
 * Asking the daemon instead would fail at a boot, because its API answers only after the
 * containers have started. dnsmasq gives out the names of other subnets, and Unbound
 * cannot forward to another server for each network.
 */
@ApplicationModule(id = "names", allowedDependencies = { "networks", "linux" })
@NullMarked
package com.deblox.dockermod.features.names;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
