/**
 * Tracks the images of this host's daemon, so that a tag and an image id mean the same on
 * all nodes.
 * <p>
 * The index has only the tags, because whole images are rarely asked for, and would have
 * to be kept up to date. A node publishes the time of a tag before the client sees the
 * end of its build. An older image of a tag is replaced by a copy, so that the daemons
 * agree even after all nodes have stopped. Removing its tag instead would also delete
 * layers that the newer image shares. A host gets only the images that it runs, had
 * before, or may need for a build, because most others would never be used there.
 * <p>
 * A copy begins as a push, the only request for which a daemon reads single layers. The
 * node may not open containerd's socket, and the classic store has none. The copy ends as
 * a load, because a pull would leave an image in the containerd store without the layers
 * that it has unpacked before.
 */
@ApplicationModule(id = "images",
		allowedDependencies = { "membership", "replication", "bytes", "client", "docker", "engine", "formats", "labels",
				"storage", "tasks" })
@NullMarked
package com.deblox.dockermod.core.images;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
