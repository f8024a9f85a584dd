/**
 * Runs the program {@code docker compose} on behalf of clients, in a sandbox.
 * <p>
 * Compose runs twice. {@code config} reads the files in a temporary folder and prints one
 * model. The node puts the real folder into its paths, and {@code up} reads only this
 * model, so the containers get the hashes that the docker command would give them.
 * Landlock limits what compose sees, because the alternatives are worse: a list of
 * forbidden keys would miss the next key that reads a file, namespaces need privileges
 * that the node lacks, and a container would cost a start for each check. Each call has
 * its own unix socket, because on the ordinary one a request without a token has all
 * rights.
 * <p>
 * Docker before 26 cannot mount one file of a volume, so its containers get copies. A
 * bind mount of the file's path is no alternative, because Docker would follow a link
 * that a user has put into the volume, to any file of the host.
 */
@ApplicationModule(id = "compose",
		allowedDependencies = { "bytes", "capacity", "docker", "engine", "index", "labels", "linux", "membership",
				"placement", "projectfiles", "projects", "routing", "settings", "web", "formats", "filesnapshots",
				"secrets", "findings" })
@NullMarked
package com.deblox.dockermod.features.compose;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
