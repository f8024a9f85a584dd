package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.Sharing;

/**
 * The containers that an update replaces together with another one, because they refer to
 * its id: they use its namespaces or its volumes, or are linked to it.
 *
 * @param all the inspected containers, in their start order
 */
record Followers(List<ContainerDetails> all) {

	/**
	 * Finds the direct and indirect followers of a container. Docker's list shows only
	 * the network mode, so this method also inspects each container that is not older
	 * than the given one. An older container cannot refer to its id.
	 */
	static Followers of(ContainerDetails container, EngineClient client) {
		long created = container.created().getEpochSecond();
		List<ContainerDetails> candidates = client.list()
			.stream()
			.filter((row) -> row.created() >= created || Sharing.usesAnother(row))
			.flatMap((row) -> Stream.ofNullable(client.find(row.id())))
			.filter(Sharing::usesAnother)
			.toList();
		List<ContainerDetails> users = new Project(candidates).usersOf(container);
		// Skip one-off and --rm containers, unless a link or a namespace ties them.
		return new Followers(users.stream()
			.filter((user) -> !(Project.isOneOff(user) || user.hasAutoRemove())
					|| (user.isRunning() && isTied(user, container, users)))
			.toList());
	}

	private static boolean isTied(ContainerDetails user, ContainerDetails first, List<ContainerDetails> others) {
		return Stream.concat(Stream.of(first), others.stream()).anyMatch((other) -> Sharing.isTied(user, other));
	}

	/** Returns the running followers that lose a namespace or a link at a stop. */
	List<ContainerDetails> tiedTo(ContainerDetails container) {
		return this.all.stream()
			.filter((user) -> user.isRunningOrRestarting() && isTied(user, container, this.all))
			.toList();
	}

	/**
	 * Leaves out those that have run all the time since they were found, such as one
	 * whose {@code pre_stop} has failed.
	 */
	Followers withoutUntouched(EngineClient client) {
		return new Followers(this.all.stream().filter((before) -> !isUntouched(before, client)).toList());
	}

	private static boolean isUntouched(ContainerDetails before, EngineClient client) {
		try {
			return client.hasSameProcess(before);
		}
		catch (DaemonError ex) {
			// the rollback must go on, and restarts the follower to be safe
			return false;
		}
	}

	Set<String> names() {
		return this.all.stream().map(DockerObject::name).collect(Collectors.toSet());
	}

	/** Returns a container, and then these followers of it. */
	List<ContainerDetails> with(ContainerDetails first) {
		return Stream.concat(Stream.of(first), this.all.stream()).toList();
	}

}
