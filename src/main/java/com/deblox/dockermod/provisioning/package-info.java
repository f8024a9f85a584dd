/**
 * Creates containers on the chosen nodes, with the image, the networks and the name that
 * each one needs.
 */
@ApplicationModule(allowedDependencies = { "placement", "routing", "index", "rights", "peer", "images", "networks",
		"cluster", "engine" })
@NullMarked
package com.deblox.dockermod.provisioning;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
