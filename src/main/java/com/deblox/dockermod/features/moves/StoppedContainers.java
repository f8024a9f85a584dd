package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.core.recreation.StartupCheck;

/**
 * Stops containers for a backup, and starts them again. A label of the backup's helper
 * names them before the first stop, so they also start after a crash of the node or the
 * host.
 */
public final class StoppedContainers {

	/** Lists the container ids in their start order. Other versions read it. */
	public static final String LABEL = "dockermod.helper.stopped";

	/** Follows the id of a container that must be healthy before the next one starts. */
	private static final String AWAITED = ":healthy";

	private StoppedContainers() {
	}

	/** Returns the label's value for some inspected containers. */
	public static String label(List<ContainerDetails> containers) {
		return StartOrder.of(containers)
			.stream()
			.map((member) -> member.id() + (member.awaited() ? AWAITED : ""))
			.collect(Collectors.joining(","));
	}

	public static void stop(MoveHost host, List<ContainerDetails> containers) {
		for (MoveJournal.Member member : StartOrder.of(containers).reversed()) {
			containers.stream().filter((container) -> container.id().equals(member.id())).forEach(host.client()::stop);
		}
	}

	/**
	 * Starts the containers that a listed helper names.
	 * @return the errors of those that do not start
	 */
	static List<String> start(MoveHost host, ContainerSummary helper) {
		List<String> errors = new ArrayList<>();
		for (String entry : helper.label(LABEL).split(",", -1)) {
			String id = entry.replace(AWAITED, "");
			ContainerDetails container = id.isEmpty() ? null : host.client().find(id);
			try {
				if (container != null) {
					host.client().start(id);
					if (entry.endsWith(AWAITED)) {
						new StartupCheck(host.client()).await(id);
					}
				}
				else if (!id.isEmpty()) {
					errors.add("Somebody removed or replaced a container on " + host.name()
							+ " while the backup had stopped it: check that its service runs.");
				}
			}
			catch (DaemonError ex) {
				errors.add(((container != null) ? container.name() : id) + " does not run again after the backup: "
						+ ex.getMessage());
			}
		}
		return errors;
	}

}
