package com.deblox.dockermod.features.crashes;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the containers with the policy {@code unless-stopped} after a crash of the
 * daemon. Without live-restore, the next daemon stops all containers that have survived,
 * and then takes them for stopped by hand.
 * <p>
 * Such a daemon creates its default network anew after these stops, and before it serves
 * any client. So nobody else has stopped a container that ended between the last event of
 * the old daemon and that time, unless the old daemon has reported a signal for it.
 */
final class CrashRecovery implements EventListener, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(CrashRecovery.class);

	private final EngineClient daemon;

	private final BackgroundTask task = BackgroundTask.of("crash-recovery", this::recover)
		.retryAfter(Duration.ofSeconds(2));

	/** The latest break of the events, until it is dealt with. */
	private final AtomicReference<@Nullable Break> pending = new AtomicReference<>();

	/** The containers that have got a signal, and have not ended since. */
	private final Set<String> signalled = new HashSet<>();

	private Instant lastEvent;

	private boolean isBroken;

	/** No container that has ended before {@code now} is started. */
	CrashRecovery(EngineClient daemon, Instant now) {
		this.daemon = daemon;
		this.lastEvent = now;
	}

	void start() {
		this.task.startIdle();
	}

	@Override
	public void event(DaemonEvent event) {
		this.lastEvent = event.time();
		if (event.type().equals("container")) {
			switch (event.action()) {
				case "kill" -> this.signalled.add(event.actorId());
				case "die", "start", "destroy" -> this.signalled.remove(event.actorId());
				default -> {
					// the container runs as before
				}
			}
		}
	}

	@Override
	public void broken(String reason) {
		this.isBroken = true;
	}

	/** The events that the daemon remembers come only after this call. */
	@Override
	public void subscribed() {
		if (this.isBroken) {
			this.isBroken = false;
			this.pending.set(new Break(this.lastEvent, Set.copyOf(this.signalled)));
			this.task.wake();
		}
	}

	void recover() {
		Break last = this.pending.get();
		NetworkDetails bridge = (last != null) ? this.daemon.findNetwork("bridge") : null;
		if (last != null && bridge != null) {
			Instant ready = OffsetDateTime.parse(bridge.createdText()).toInstant();
			if (ready.isAfter(last.since())) {
				startAll(last, ready);
			}
		}
		this.pending.compareAndSet(last, null);
	}

	private void startAll(Break last, Instant ready) {
		this.daemon.list("status", "exited")
			.stream()
			.map((row) -> this.daemon.find(row.id()))
			.filter(Objects::nonNull)
			.filter((container) -> last.hasStopped(container, ready))
			.sorted(Comparator.comparing((container) -> container.networkMode().startsWith("container:")))
			// a client or a change can have come first while the others started
			.map((container) -> this.daemon.find(container.id()))
			.filter((container) -> container != null && last.hasStopped(container, ready))
			.forEach(this::startAgain);
	}

	private void startAgain(ContainerDetails container) {
		try {
			this.daemon.start(container.id());
			logger.info("This node has started {} again, which Docker had stopped after a crash of its daemon",
					container.name());
		}
		catch (DaemonError ex) {
			logger.warn("{} does not start after a crash of the Docker daemon: {}", container.name(), ex.getMessage());
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

	/**
	 * A break of the daemon's events.
	 *
	 * @param since the time of the last event before it
	 * @param signalled the containers that somebody may have been stopping
	 */
	private record Break(Instant since, Set<String> signalled) {

		boolean hasStopped(ContainerDetails container, Instant ready) {
			if (!container.status().equals("exited") || this.signalled.contains(container.id())
					|| !container.restartPolicy().path("Name").asString("").equals("unless-stopped")) {
				return false;
			}
			Instant end = Instant.parse(container.finishedAt());
			return end.isAfter(this.since) && end.isBefore(ready);
		}

	}

}
