/**
 * The rights of users on this host's engine: what belongs to whom, and what they may
 * create.
 * <p>
 * The node that received a request checks only the role, and leaves the objects of others
 * out of what it answers from the shared maps. Names become ids before a check, so that
 * nobody can rename another container in between. Requests that the node makes for a
 * user, such as the search for a free port, have all rights, and the user does not see
 * their answers.
 * <p>
 * The label {@code dockermod.owner} only lets the daemon select quickly. Even a signed
 * label would prove nothing, because an image can repeat that of another container, and
 * only Docker 24 and later store {@code HostConfig.Annotations}. Docker's authorization
 * plugins, OPA and Casbin answer yes or no, and cannot filter a list.
 * <p>
 * A new part of a compose project gets the project's owner, because a member without a
 * default group would otherwise create parts that the others cannot see. Only a folder at
 * a {@code VOLUME} of the image is replaced by a volume: without any other, a program
 * would start without its files.
 */
@ApplicationModule(id = "rights",
		allowedDependencies = { "images", "networks", "bytes", "capacity", "client", "docker", "engine", "formats",
				"labels", "settings", "tasks" })
@NullMarked
package com.deblox.dockermod.core.rights;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
