/**
 * The labels and names by which nodes recognize containers, volumes and networks in a
 * daemon, and their owners.
 * <p>
 * Daemons keep them through an upgrade, so later versions must still read them.
 */
@ApplicationModule(id = "labels", allowedDependencies = { "engine", "formats" })
@NullMarked
package com.deblox.dockermod.base.labels;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
