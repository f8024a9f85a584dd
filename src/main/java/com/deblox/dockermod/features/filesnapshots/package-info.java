/**
 * Stores snapshots of the files and folders that compose projects mount, on the disks of
 * a few nodes.
 * <p>
 * A snapshot is an index, and chunks with the contents. Small files share a chunk, so ten
 * thousand of them cost some hundred writes to the disk. The client cuts the chunks by
 * the names of the files, so one changed file changes one chunk. Each owner has blobs of
 * their own, because a user could otherwise ask whether somebody else has a file with a
 * guessed content.
 */
@ApplicationModule(id = "filesnapshots",
		allowedDependencies = { "bytes", "docker", "engine", "formats", "membership", "routing", "security", "settings",
				"storage", "web" })
@NullMarked
package com.deblox.dockermod.features.filesnapshots;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
