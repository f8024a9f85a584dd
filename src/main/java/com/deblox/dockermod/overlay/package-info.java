/**
 * This host's part of the networks that span hosts: their links in the kernel, and the
 * names of their containers. {@link com.deblox.dockermod.overlay.Overlays} shows how the
 * parts work together.
 */
@ApplicationModule(
		allowedDependencies = { "peer", "index", "networks", "cluster", "discovery", "docker", "linux", "engine" })
@NullMarked
package com.deblox.dockermod.overlay;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
