/**
 * The networks of this host's daemon: their ids in the cluster, their subnets, and the
 * refusal of harmful ones.
 * <p>
 * A network exists only on the hosts that use it, because a subnet on every host would
 * leave room for about 30 compose projects in the whole cluster. The ids are translated
 * because clients compare them: compose would recreate each container whose network has
 * another id.
 */
@ApplicationModule(id = "networks",
		allowedDependencies = { "membership", "replication", "bytes", "client", "docker", "engine", "formats", "labels",
				"settings" })
@NullMarked
package com.deblox.dockermod.core.networks;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
