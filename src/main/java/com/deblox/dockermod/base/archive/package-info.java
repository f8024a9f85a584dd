/**
 * The archive of a backup, which nodes and the command share: a tar file with volumes,
 * folders, dumps, images and checksums, and with {@code manifest.json} at its end.
 * <p>
 * It is a stored format, which every later version must read. Only this package knows the
 * manifest's fields and the numbers of its formats.
 */
@ApplicationModule(id = "archive",
		allowedDependencies = { "bytes", "client", "docker", "engine", "formats", "labels", "linux" })
@NullMarked
package com.deblox.dockermod.base.archive;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
