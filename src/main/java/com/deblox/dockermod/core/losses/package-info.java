/**
 * Remembers what each project had on a host that is gone, because the index forgets that
 * with the host. Deploys, jobs and backups ask it which data is missing.
 * <p>
 * Only a restore or a person ends the loss of data. A volume of the same name proves
 * nothing, because anybody can create an empty one. The id of its daemon identifies a
 * host, since a new installation can have the old name and address.
 * <p>
 * The file {@code lost-parts} is a stored format, which every later version must read.
 */
@ApplicationModule(id = "losses",
		allowedDependencies = { "docker", "engine", "formats", "index", "labels", "membership", "replication" })
@NullMarked
package com.deblox.dockermod.core.losses;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
