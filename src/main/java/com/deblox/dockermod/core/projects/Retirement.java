package com.deblox.dockermod.core.projects;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Retires the old container of an update, a deploy, a move or a backup, and later brings
 * it back or discards it. Each method can be repeated after a crash, and throws a
 * {@link DaemonError} if the daemon refuses. The change must then keep its journal, so
 * that the node tries again.
 *
 * @param neighbours lists the containers among which a successor can be
 */
public record Retirement(EngineClient client, Supplier<List<ContainerSummary>> neighbours) {

	private static final List<String> REPLICA = List.of(Labels.PROJECT, Labels.SERVICE, Labels.NUMBER, Labels.ONE_OFF);

	/** For the containers of one host. */
	public Retirement(EngineClient client) {
		this(client, client::list);
	}

	public static ObjectNode noRestart() {
		return JsonNodeFactory.instance.objectNode().put("Name", "no");
	}

	/** Stops a container so that it also stays stopped when its daemon restarts. */
	public void retire(String id) {
		ContainerDetails container = this.client.find(id);
		if (container != null) {
			this.client.stop(container);
			// do this after the stop: the daemon can refuse it while a container restarts
			this.client.setRestartPolicy(id, noRestart());
		}
	}

	/**
	 * Gives a container its name and its restart policy back, and starts it if it ran.
	 * @param starter starts a container by its id
	 * @return {@code false} if somebody has removed it
	 */
	public boolean bringBack(Retiree old, Consumer<String> starter) {
		ContainerDetails container = this.client.find(old.id());
		if (container != null) {
			checkAlone(container);
			if (!container.name().equals(old.name())) {
				this.client.rename(old.id(), old.name());
			}
			start(container, old, starter);
		}
		return container != null;
	}

	/**
	 * As {@link #bringBack}, but the container keeps the name that it has now.
	 * @param overlaps whether its service runs well with an old and a new replica
	 */
	public boolean resume(Retiree old, boolean overlaps, Consumer<String> starter) {
		ContainerDetails container = this.client.find(old.id());
		if (container != null) {
			if (!overlaps) {
				checkAlone(container);
			}
			start(container, old, starter);
		}
		return container != null;
	}

	private void start(ContainerDetails container, Retiree old, Consumer<String> starter) {
		JsonNode policy = old.policy();
		if (policy != null && !policy.equals(container.restartPolicy())) {
			this.client.setRestartPolicy(old.id(), policy);
		}
		if (old.runs() && !container.isPaused()) {
			starter.accept(old.id());
		}
	}

	/** Refuses while a successor runs, because both could write to the same data. */
	private void checkAlone(ContainerDetails old) {
		for (ContainerSummary row : this.neighbours.get()) {
			ContainerDetails other = (!row.id().equals(old.id()) && hasPlaceOf(row, old)) ? this.client.find(row.id())
					: null;
			// another owner can choose any name and any labels
			if (other != null && other.isRunningOrRestarting() && other.owner().equals(old.owner())) {
				throw new DaemonError(ErrorCode.CONFLICT.status(),
						other.name() + " runs in the place of " + old.name() + ": remove one of the two");
			}
		}
	}

	private static boolean hasPlaceOf(ContainerView one, ContainerView other) {
		return plainName(one).equals(plainName(other)) || (one.hasLabel(Labels.NUMBER) && !Project.isOneOff(one)
				&& REPLICA.stream().allMatch((label) -> one.label(label).equals(other.label(label))));
	}

	private static String plainName(ContainerView container) {
		return TemporaryName.withoutRetiredSuffix(TemporaryName.original(container.name()));
	}

	/** Removes a retired container. Its anonymous volumes stay for its successor. */
	public void discard(String id) {
		this.client.remove(id, false);
	}

	/**
	 * A container as it was before a change.
	 *
	 * @param runs whether it ran
	 * @param policy its restart policy, or {@code null} if the change leaves that alone
	 */
	public record Retiree(String id, String name, boolean runs, @Nullable JsonNode policy) {
	}

}
