/**
 * The builds of users: each user has a BuildKit of their own, in a container without
 * privileges, and the node stands between it and the user's client.
 * <p>
 * A filter in front of the daemon's own BuildKit would have to close many gaps one by one
 * (contexts, cache mounts, history, the host's loopback), and a fault in BuildKit would
 * still lead to the host. The node reads an image from the builder's store after the
 * build, because an export as a tar would send all layers each time, through the client's
 * session.
 * <p>
 * The mirror serves only images that no registry has, so {@code --pull}, digests and
 * other platforms keep their meaning. A refusal travels inside gRPC, because after an
 * HTTP error buildx tries to start a privileged builder, and prints an error about that.
 * The node ends HTTP/2 on both sides, because it changes messages.
 */
@ApplicationModule(id = "builds",
		allowedDependencies = { "images", "provisioning", "rights", "routing", "tokens", "membership", "bytes",
				"client", "docker", "engine", "findings", "formats", "labels", "linux", "outgoing", "settings",
				"storage", "tasks" })
@NullMarked
package com.deblox.dockermod.features.builds;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
