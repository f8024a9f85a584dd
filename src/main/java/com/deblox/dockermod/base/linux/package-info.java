/**
 * The operating system of this host: its paths, ports, firewall and programs. It also
 * calls functions of Linux that Java has no API for: other socket families, WireGuard
 * links, the user of a connection, and the container of a process.
 */
@ApplicationModule(id = "linux", allowedDependencies = {})
@NullMarked
package com.deblox.dockermod.base.linux;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
