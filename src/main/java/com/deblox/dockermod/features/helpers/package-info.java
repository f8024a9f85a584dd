/**
 * The helper containers with which moves and backups read and write the data of a host.
 * <p>
 * Helpers copy with {@code tar}, and compare their file lists with {@code sort} and
 * {@code comm}, so a node needs no memory for millions of files. They avoid Docker's
 * archive API, which cannot delete, and loses the owner of a volume's own folder,
 * extended attributes, holes and fractions of seconds. They avoid rsync, whose search
 * through the changed files of a database needs as much CPU time as a copy.
 */
@ApplicationModule(id = "helpers",
		allowedDependencies = { "bytes", "client", "docker", "engine", "formats", "index", "labels", "linux",
				"membership", "peer", "provisioning", "storage", "tasks" })
@NullMarked
package com.deblox.dockermod.features.helpers;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
