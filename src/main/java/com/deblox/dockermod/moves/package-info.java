/**
 * Moves a compose project, a container or a volume to another host, with its data, and
 * makes backups with the same parts.
 */
@ApplicationModule(allowedDependencies = { "compose", "recreation", "provisioning", "placement", "routing", "index",
		"peer", "images", "networks", "cluster", "web", "security", "docker", "engine" })
@NullMarked
package com.deblox.dockermod.moves;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
