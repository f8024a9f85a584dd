/**
 * Takes a container out of the traffic before a node stops it: out of the names of
 * overlays, and out of the routes of proxies that read a node's API.
 * <p>
 * Each node learns of a departure directly, so its answer confirms that its name server
 * and its proxies know. The daemon and the index never see a departure, and one whose
 * node dies ends by itself.
 */
@ApplicationModule(id = "traffic",
		allowedDependencies = { "index", "routing", "membership", "client", "engine", "formats", "labels", "settings" })
@NullMarked
package com.deblox.dockermod.core.traffic;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
