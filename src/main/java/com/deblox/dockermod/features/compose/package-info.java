/**
 * Runs {@code docker compose} on behalf of clients, and stores the files of their
 * projects.
 * <p>
 * Compose runs twice. {@code config} reads the files in a temporary folder and prints one
 * model. The node puts the real folder into its paths, and {@code up} reads only this
 * model, so the containers get the hashes that the docker command would give them.
 * Landlock limits what compose sees, because the alternatives are worse: a list of
 * forbidden keys would miss the next key that reads a file, namespaces need privileges
 * that the node lacks, and a container would cost a start for each check. Each run has
 * its own unix socket, because on the ordinary one a request without a token has all
 * rights.
 * <p>
 * The nodes store the files, because a daemon has no safe place for them. A label is lost
 * with its host and with {@code down}, and cannot change without a new container, and a
 * prune deletes volumes and images that only hold a label. The store keeps each version
 * that a container still mounts. A folder on the host stays the source of truth, because
 * the next {@code docker compose up} there would otherwise revert a change from the web
 * UI.
 * <p>
 * Docker before 26 cannot mount one file of a volume, so its containers get copies. A
 * bind mount of the file's path is no alternative, because Docker would follow a link
 * that a user has put into the volume, to any file of the host.
 */
@ApplicationModule(id = "compose",
		allowedDependencies = { "rights", "projects", "traffic", "updates", "tasks", "files", "index", "networks",
				"placement", "provisioning", "recreation", "routing", "membership", "replication", "observability",
				"rest", "security", "web", "bytes", "capacity", "client", "docker", "engine", "formats", "labels",
				"linux", "settings" })
@NullMarked
package com.deblox.dockermod.features.compose;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
