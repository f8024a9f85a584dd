/**
 * Lists, downloads and uploads the files in containers and volumes, and gives other
 * packages access to small files in the folders of a host.
 * <p>
 * The operations of {@code docker cp} need no program in the container, and no access to
 * Docker's folders. A listing stops after three seconds, because the daemon locks the
 * container meanwhile. A write that fails leaves the old file as it was.
 */
@ApplicationModule(id = "files",
		allowedDependencies = { "routing", "membership", "observability", "rest", "security", "web", "bytes",
				"capacity", "client", "docker", "engine", "labels", "linux", "storage", "tasks" })
@NullMarked
package com.deblox.dockermod.features.files;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
