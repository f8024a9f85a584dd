/**
 * Reads and writes the formats of Docker's API: bodies, filters, ids, and the names of
 * images. It also has the views of compose's services, mounts and volumes.
 * <p>
 * A node reads bodies and filters by the daemon's own rules, so that it checks what the
 * daemon will execute.
 */
@ApplicationModule(id = "formats", allowedDependencies = { "bytes", "engine", "linux" })
@NullMarked
package com.deblox.dockermod.base.formats;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
