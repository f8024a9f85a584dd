package com.deblox.dockermod.features.helpers;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;

/**
 * Kills the processes that a crashed daemon has left of its stopped containers.
 * <p>
 * After a crash during a start, the container's own process runs on, and Docker's stop
 * and removal miss it. After a crash during a stop or a health check, containerd keeps
 * the task as long as its shim lives. A start then fails with "task already exists", or
 * the daemon mistakes the end of that task for the exit of the new process. With a
 * restart policy, it repeats that for ever (moby/moby#48912).
 */
public final class OrphanProcesses {

	/** The verb of {@code /host/move} for {@link ToolContainers#killOrphans}. */
	public static final String VERB = "orphans";

	/** The time that the daemon gets to notice the exit before the next start. */
	public static final Duration NOTICE = Duration.ofSeconds(2);

	private OrphanProcesses() {
	}

	/**
	 * Kills the processes of the containers that the daemon shows as stopped. The end of
	 * a shim counts as an exit, so a restart policy can then start its container.
	 * @param work as in {@link HelperContainer#start}
	 * @param selects the containers of the interrupted change
	 */
	public static Found kill(DataHost host, String work, Predicate<ContainerSummary> selects) {
		if (listStopped(host, selects).isEmpty()) {
			return Found.NOTHING;
		}
		try (HelperContainer helper = HelperContainer.startAmongProcesses(host, work, "orphans")) {
			// Ask again, because a restart policy may have started one meanwhile.
			Found found = Found.of(helper.open(listStopped(host, selects), "orphans").text());
			if (found != Found.NOTHING) {
				host.client().pause(NOTICE);
			}
			return found;
		}
		catch (DaemonError ex) {
			// Go on if the daemon forbids this helper, or the project would stay down.
			return Found.NOTHING;
		}
	}

	private static List<String> listStopped(DataHost host, Predicate<ContainerSummary> selects) {
		return host.client()
			.list()
			.stream()
			.filter((row) -> selects.test(row) && List.of("created", "exited", "restarting").contains(row.status()))
			.map(DockerObject::id)
			.toList();
	}

	/**
	 * What a search has killed. A shim alone does not show that its container has run.
	 */
	public enum Found {

		NOTHING, ONLY_SHIMS, PROGRAMS;

		static Found of(String output) {
			if (output.isEmpty()) {
				return NOTHING;
			}
			return output.lines().allMatch("shim"::equals) ? ONLY_SHIMS : PROGRAMS;
		}

	}

}
