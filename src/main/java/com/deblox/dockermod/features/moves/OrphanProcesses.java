package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;

/**
 * Kills the container processes that their daemon has lost. If a daemon is killed during
 * a start, it later shows the container as not running, although the process runs.
 * Docker's stop and removal miss that process, and each further start adds another one.
 */
final class OrphanProcesses {

	/** The time that the daemon gets to notice the exit before the next start. */
	static final Duration NOTICE = Duration.ofSeconds(2);

	private OrphanProcesses() {
	}

	/**
	 * Starts a container again if the daemon believes that it has exited. After a crash,
	 * a start removes the leftover task, and the daemon mistakes this for the exit of the
	 * new process. With a restart policy, the daemon repeats that for ever
	 * (moby/moby#48912).
	 */
	static void restartIfLost(DataHost host, MoveJournal journal, String reference) {
		ContainerDetails container = host.client().inspect(reference);
		boolean restarts = container.restartCount() > 0;
		if (restarts || !container.isRunning()) {
			host.client().stop(container);
			if (kill(host, journal) || restarts) {
				host.client().start(reference);
			}
		}
	}

	/** Kills the processes of the members on a host, and returns whether it found any. */
	static boolean kill(DataHost host, MoveJournal journal) {
		List<String> ids = host.listContainers()
			.stream()
			.filter((row) -> journal.hasMember(row.name())
					&& List.of("created", "exited", "restarting").contains(row.status()))
			.map(DockerObject::id)
			.toList();
		if (ids.isEmpty()) {
			return false;
		}
		try (HelperContainer helper = HelperContainer.startAmongProcesses(host, journal.id(), "strays")) {
			boolean isFound = !helper.open(ids, "strays").text().isEmpty();
			if (isFound) {
				host.client().pause(NOTICE);
			}
			return isFound;
		}
		catch (DaemonError ex) {
			// Go on if the daemon forbids this helper, or the project would stay down.
			return false;
		}
	}

}
