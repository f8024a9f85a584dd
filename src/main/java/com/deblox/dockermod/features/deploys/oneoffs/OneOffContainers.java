package com.deblox.dockermod.features.deploys.oneoffs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import org.jspecify.annotations.Nullable;

/**
 * Looks after the one-off containers of this host. A client attaches to its container and
 * starts it through Docker's API, and this class removes it once the client has left,
 * also after a crash of the node. A detached one stays until its {@link RunRecord} has
 * its result. Thread-safe.
 */
final class OneOffContainers implements DaemonListener, EventListener, AutoCloseable {

	private static final Duration INTERVAL = Duration.ofSeconds(5);

	/** Compose has this time to complete a container that it has created. */
	private static final Duration FOR_HANDOVER = Duration.ofMinutes(5);

	private final NodeName self;

	private final Engine host;

	private final RunRecords records;

	private final Clock clock;

	private final PermitPool permits = new PermitPool(null, "This host has too many one-off containers", 128, 16);

	/** The containers that a client holds or that are starting, by their names. */
	private final Map<String, RunOutput> inUse = new ConcurrentHashMap<>();

	/**
	 * The containers that this node has taken over or has seen ending, by their names.
	 */
	private final Map<String, Ending> endings = new ConcurrentHashMap<>();

	/** The ids of the containers for whose stop a thread waits. */
	private final Set<String> stopping = ConcurrentHashMap.newKeySet();

	private final BackgroundTask upkeep = BackgroundTask.untilFinished("one-off-upkeep", INTERVAL, this::tidy)
		.startIdle();

	OneOffContainers(NodeName self, Engine host, RunRecords records, Clock clock) {
		this.self = self;
		this.host = host;
		this.records = records;
		this.clock = clock;
	}

	/**
	 * Takes over a new container, with the rights of the client, and starts a detached
	 * one.
	 * @param run the record of a detached run, or {@code null}
	 * @return a line with its id. For a client, keep-alives and a line about its end
	 * follow, and closing the response removes the container
	 */
	EngineResponse open(String name, @Nullable RunRecord run, Function<EngineClient, TaskContainers.Created> create,
			RequestContext context) {
		PermitPool.Permit permit = this.permits.acquire(context.caller());
		RunOutput output = new RunOutput(() -> {
			permit.close();
			this.inUse.remove(name);
			this.upkeep.wake();
		});
		this.inUse.put(name, output);
		this.endings.put(name, Ending.UNSEEN);
		try {
			EngineClient client = new EngineClient(this.host, context);
			TaskContainers.Created created = create.apply(client);
			output.add(Map.of("id", created.id(), "name", name, "dockerInstance", this.self.value(), "readOnly",
					created.readOnly()));
			if (run != null) {
				start(this.records.startOn(run, this.self, created.id()), client);
				output.end(null);
			}
			return EngineResponse.ndjson(this.self, output.follow(), () -> output.end(null))
				.withHeader("X-Accel-Buffering", "no");
		}
		catch (RuntimeException ex) {
			output.end(ex);
			throw ex;
		}
	}

	private void start(RunRecord run, EngineClient client) {
		try {
			client.start(run.containerId());
		}
		catch (DaemonError | EngineException ex) {
			if (!(ex instanceof EngineException failure && failure.errorCode().mayHaveHappened())) {
				// only the daemon's own refusal uses up the time of a schedule
				this.records.end((ex instanceof DaemonError) ? run : run.unspent(), RunRecord.State.FAILED, null,
						"it could not start: " + ex.getMessage());
			}
			throw ex;
		}
	}

	@Override
	public void event(DaemonEvent event) {
		String name = event.attributes().get(Labels.RUN);
		if (name == null || !name.equals(event.attributes().get("name"))
				|| !List.of("create", "kill", "die", "destroy").contains(event.action())) {
			return;
		}
		if (!event.action().equals("create")) {
			Ending ending = this.endings.compute(name,
					(same, known) -> Objects.requireNonNullElse(known, Ending.UNSEEN).after(event));
			RunOutput client = this.inUse.get(name);
			if (client != null && ending.exitCode() != null) {
				client.add(ending);
			}
		}
		this.upkeep.wake();
	}

	/** Returns whether nothing is left to watch. */
	private boolean tidy() {
		EngineClient client = new EngineClient(this.host, RequestContext.ofNode());
		Set<String> over = new HashSet<>(this.endings.keySet());
		over.removeAll(this.inUse.keySet());
		Concurrently.forEach(
				this.records.openOn(this.self).stream().filter((run) -> !this.inUse.containsKey(run.name())).toList(),
				(run) -> settle(run, client));
		List<ContainerSummary> rows = client.list("label", Labels.RUN)
			.stream()
			.filter((row) -> row.label(Labels.RUN).equals(row.name()) && !this.inUse.containsKey(row.name()))
			.toList();
		List<String> open = this.records.openOn(this.self).stream().map(RunRecord::name).toList();
		Stream.concat(open.stream(), rows.stream().map(ContainerSummary::name)).forEach(over::remove);
		over.forEach(this.endings::remove);
		Concurrently.forEach(rows.stream().filter((row) -> !open.contains(row.name())).toList(),
				(row) -> remove(row, client));
		return rows.isEmpty() && open.isEmpty();
	}

	private void settle(RunRecord run, EngineClient client) {
		if (run.containerId().isEmpty()) {
			this.records.end(run, RunRecord.State.FAILED, null,
					"it could not start, because " + this.self + " restarted at that moment");
			return;
		}
		ContainerDetails container = client.find(run.containerId());
		Instant now = this.clock.instant();
		if (container != null && container.hasProcess()) {
			if (run.cause().isExceeded(container.startedAt(), now)) {
				stop(container, client);
			}
			return;
		}
		Ending ending = this.endings.getOrDefault(run.name(), Ending.UNSEEN).withPast(run.containerId(), client, now);
		RunRecord.Result result = ending.judge(container, now);
		if (ending.interrupted() && container != null
				&& run.cause().isExceeded(container.startedAt(), Instant.ofEpochMilli(result.time()))) {
			result = new RunRecord.Result(result.state(), result.time(), result.exitCode(),
					"it was stopped after its timeout of " + run.cause().timeout() + " s");
		}
		// the daemon shows an exit a moment before its event
		if (result.state() != RunRecord.State.UNKNOWN || container == null
				|| Math.abs(now.toEpochMilli() - result.time()) > INTERVAL.toMillis()) {
			this.records.end(run, result);
		}
	}

	private void remove(ContainerSummary row, EngineClient client) {
		if (row.status().equals("created") && !this.endings.containsKey(row.name())
				&& Instant.ofEpochSecond(row.created()).plus(FOR_HANDOVER).isAfter(this.clock.instant())) {
			return;
		}
		ContainerDetails container = client.find(row.id());
		// it can have been taken over since the list
		if (container == null || this.inUse.containsKey(row.name()) || !container.status().equals(row.status())
				|| row.status().equals("removing")) {
			return;
		}
		if (container.hasProcess()) {
			if (container.hasAutoRemove()) {
				stop(container, client);
			}
		}
		// Docker spares the replica's volumes, because the spec names them
		else if (container.hasAutoRemove()) {
			client.removeWithVolumes(container.id());
		}
		else if (!isBeingSaved(container, client)) {
			client.removeWithVolumesKeepingLog(container.id());
		}
	}

	/**
	 * Docker would leave an anonymous volume behind that the helper of a backup mounts.
	 */
	static boolean isBeingSaved(ContainerDetails container, EngineClient client) {
		List<String> anonymous = container.volumes().filter(DockerFormat::isId).toList();
		return !anonymous.isEmpty() && client.list("label", Labels.HELPER)
			.stream()
			.flatMap(ContainerSummary::volumes)
			.anyMatch(anonymous::contains);
	}

	/** A long stop timeout must not hold up the other containers. */
	private void stop(ContainerDetails container, EngineClient client) {
		if (this.stopping.add(container.id())) {
			// after a failure, the next round tries again
			var _ = CompletableFuture.runAsync(() -> client.stop(container), Thread::startVirtualThread)
				.whenComplete((_, _) -> this.stopping.remove(container.id()));
		}
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.upkeep.wake();
	}

	@Override
	public void close() {
		this.upkeep.closeWithoutInterrupt();
	}

}
