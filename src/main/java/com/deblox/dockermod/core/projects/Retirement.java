package com.deblox.dockermod.core.projects;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
import com.deblox.dockermod.core.traffic.Traffic;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Retires the old container of an update, a deploy, a move or a backup, and later brings
 * it back or discards it. Each method can be repeated after a crash, and throws a
 * {@link DaemonError} if the daemon refuses. The change must then keep its journal, so
 * that the node tries again.
 * <p>
 * An object serves one attempt. After a {@link Crash}, it starts a container only when
 * its stop has finished and the orphan processes are gone. Thread-safe.
 */
public final class Retirement {

	private static final List<String> REPLICA = List.of(Labels.PROJECT, Labels.SERVICE, Labels.NUMBER, Labels.ONE_OFF);

	private final EngineClient client;

	private final Supplier<List<ContainerSummary>> neighbours;

	private final Crash crash;

	/** The containers that have stopped since the last search for orphans. */
	private final Set<String> mayHaveOrphans;

	private final Map<String, DaemonError> refusedStops = new ConcurrentHashMap<>();

	/** For the containers of one host. */
	public Retirement(EngineClient client) {
		this(client, Crash.NONE);
	}

	public Retirement(EngineClient client, Crash crash) {
		this(client, client::list, crash);
	}

	/**
	 * For the containers of any host.
	 * @param neighbours lists the containers among which a replacement can be
	 */
	public Retirement(EngineClient client, Supplier<List<ContainerSummary>> neighbours, Crash crash) {
		this.client = client;
		this.neighbours = neighbours;
		this.crash = crash;
		this.mayHaveOrphans = new LinkedHashSet<>(crash.containers());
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
	 * Stops a container that may have got its stop signal already. A start would do
	 * nothing, and it would exit afterwards. If the daemon refuses, only the start of
	 * this container throws, so that the others come back.
	 */
	public void finishStop(ContainerDetails container) {
		try {
			stop(container);
		}
		catch (DaemonError ex) {
			this.refusedStops.put(container.id(), ex);
		}
	}

	private void stop(ContainerDetails container) {
		this.client.stop(container);
		if (container.isRunningOrRestarting()) {
			synchronized (this) {
				this.mayHaveOrphans.add(container.id());
			}
		}
	}

	/** Whether the daemon has refused to {@link #finishStop finish its stop}. */
	public boolean mayBeStopping(String id) {
		return this.refusedStops.containsKey(id);
	}

	/**
	 * Kills the orphans, as each start does first. Other starts wait meanwhile, because
	 * the process of a starting container looks like an orphan.
	 */
	public synchronized void killOrphans() {
		if (!this.mayHaveOrphans.isEmpty()) {
			this.crash.orphanKiller().accept(List.copyOf(this.mayHaveOrphans));
			this.mayHaveOrphans.clear();
		}
	}

	/** Takes a container out of the traffic, finishes its stop, and starts it. */
	public void restart(ContainerDetails container, Traffic traffic) {
		traffic.withoutReplicas(List.of(container), () -> stop(container));
		start(container.id(), this.client::start);
	}

	/** Starts a container that has kept its name and its restart policy. */
	public void start(String id, Consumer<String> starter) {
		prepareStart(id);
		starter.accept(id);
	}

	private void prepareStart(String id) {
		DaemonError refusal = this.refusedStops.get(id);
		if (refusal != null) {
			throw refusal;
		}
		killOrphans();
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
			restore(container, old, starter);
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
			restore(container, old, starter);
		}
		return container != null;
	}

	private void restore(ContainerDetails container, Retiree old, Consumer<String> starter) {
		prepareStart(old.id());
		JsonNode policy = old.policy();
		if (policy != null && !policy.equals(container.restartPolicy())) {
			this.client.setRestartPolicy(old.id(), policy);
		}
		if (old.runs() && !container.isPaused()) {
			starter.accept(old.id());
		}
	}

	/** Refuses while a replacement runs, because both could write to the same data. */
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

	/**
	 * Removes a retired container. Its anonymous volumes stay for its replacement, and
	 * its host keeps its log.
	 */
	public void discard(String id) {
		this.client.removeKeepingLog(id);
	}

	/**
	 * An interruption of a change, in which a daemon may have crashed.
	 *
	 * @param containers the ids of the change's containers
	 * @param orphanKiller gets ids, and kills the processes that the stopped ones have
	 * left
	 */
	public record Crash(List<String> containers, Consumer<List<String>> orphanKiller) {

		/** For a change that ends without an interruption. */
		public static final Crash NONE = new Crash(List.of(), (ids) -> {
		});

	}

	/**
	 * A container as it was before a change.
	 *
	 * @param runs whether it ran
	 * @param policy its restart policy, or {@code null} if the change leaves that alone
	 */
	public record Retiree(String id, String name, boolean runs, @Nullable JsonNode policy) {

		/**
		 * Describes a container that must run again, and still has its restart policy.
		 */
		public static Retiree running(String id, String name) {
			return new Retiree(id, name, true, null);
		}

	}

}
