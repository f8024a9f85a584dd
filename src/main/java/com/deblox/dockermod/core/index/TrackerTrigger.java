package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.base.tasks.BatchDelay;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.cluster.membership.TrackingStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the {@link ContainerTracker} and the {@link ResourceTracker} reconcile:
 * what changed after each event, and everything periodically and after each new
 * subscription to the events. It skips periodic lists of containers as far as
 * {@link ListTimes} says.
 */
final class TrackerTrigger implements EventListener, MeterBinder, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(TrackerTrigger.class);

	/**
	 * Events come in bursts (create, connect, start): one reconciliation for each burst.
	 */
	private static final Duration BURST = Duration.ofMillis(10);

	/**
	 * The delay before asking again for a change that the daemon has reported, but does
	 * not list yet.
	 */
	private static final Duration AGAIN = Duration.ofMillis(100);

	/** The delay of a retry after a failure: a daemon can be too busy for a moment. */
	private static final Duration PAUSE = Duration.ofSeconds(1);

	/** With more changes than this, comparing all containers is cheaper. */
	private static final int MANY = 100;

	/** Stands for the volumes and networks among the ids of changed containers. */
	private static final String RESOURCES = "";

	private final ContainerTracker tracker;

	private final ResourceTracker resources;

	private final Duration interval;

	private final BackgroundTask everything = task("tracker", this::reconcile);

	private final BackgroundTask changedOnes = task("tracker-changes", this::refresh).retryAfter(PAUSE);

	/** An earlier answer of the daemon must not replace a later one. */
	private final Object turn = new Object();

	/** The changes by the ids of their containers, or by {@link #RESOURCES}. */
	private final Map<String, StateChange> changed = new LinkedHashMap<>();

	private final Clock clock;

	private final BatchDelay delay;

	/** The start of the last successful reconciliation of all containers. */
	private volatile @Nullable Instant last;

	private volatile boolean failing;

	private final AtomicBoolean isRequested = new AtomicBoolean();

	TrackerTrigger(ContainerTracker tracker, ResourceTracker resources, IndexProperties properties, Clock clock,
			Supplier<TaskClock> timers) {
		this.tracker = tracker;
		this.resources = resources;
		this.interval = properties.trackingInterval();
		this.clock = clock;
		this.everything.withClock(timers.get()).every(this.interval).startIdle();
		TaskClock delays = timers.get();
		this.delay = new BatchDelay(delays::now);
		this.changedOnes.withClock(delays).startIdle();
	}

	private BackgroundTask task(String name, Runnable work) {
		return BackgroundTask.of(name, () -> {
			synchronized (this.turn) {
				work.run();
			}
		}).onPlatformThread();
	}

	void start() {
		this.tracker.onProvisional(this::changed);
		this.resources.onEdited(() -> changed(RESOURCES));
		reconcileSoon();
	}

	/** Requests a reconciliation of all containers. */
	void reconcileSoon() {
		this.isRequested.set(true);
		this.everything.wake();
	}

	/**
	 * Reports whether the reconciliations succeed, and when the last successful one
	 * started.
	 */
	TrackingStatus tracking() {
		Instant last = this.last;
		ListTimes times = this.tracker.listTimes();
		// the next list begins in the first round after the pause, and can be slower
		Duration interval = this.interval.plus(times.pause()).plus(times.usual().multipliedBy(2));
		boolean current = last != null && !this.failing
				&& last.plus(interval).plus(TrackingStatus.LATE).isAfter(this.clock.instant());
		return new TrackingStatus(interval, current, last, times.usual());
	}

	private boolean isPausing() {
		Instant last = this.last;
		return last != null && !this.failing
				&& Duration.between(last, this.clock.instant()).abs().compareTo(this.tracker.listTimes().pause()) < 0;
	}

	private void reconcile() {
		if (!this.isRequested.getAndSet(false) && isPausing()) {
			this.resources.reconcile();
			return;
		}
		Map<String, StateChange> changes;
		synchronized (this.changed) {
			changes = Map.copyOf(this.changed);
		}
		reconcile(changes);
	}

	private Map<String, StateChange> reconcile(Map<String, StateChange> changes) {
		Instant began = this.clock.instant();
		Map<String, StateChange> missing;
		boolean done = false;
		try {
			missing = this.tracker.reconcile(changes);
			this.resources.reconcile();
			done = true;
		}
		finally {
			this.failing = !done;
		}
		this.last = began;
		return missing;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		TimeGauge
			.builder("dockermod.tracker.compared.timestamp", this, TimeUnit.MILLISECONDS,
					(trigger) -> (trigger.last != null) ? trigger.last.toEpochMilli() : 0)
			.description("When this node last compared all containers of its daemon with the index, in seconds since "
					+ "1970, or 0 if it never did")
			.register(registry);
	}

	@Override
	public void subscribed() {
		reconcileSoon();
	}

	@Override
	public void event(DaemonEvent event) {
		String id = changedBy(event);
		if (id != null) {
			changed(id, StateChange.of(event));
		}
	}

	/**
	 * Reports a change of a container that has no event.
	 */
	void changed(String id) {
		changed(id, StateChange.OTHER);
	}

	private void changed(String id, StateChange change) {
		synchronized (this.changed) {
			if (!this.changed.containsKey(id)) {
				this.delay.count(1);
			}
			this.changed.merge(id, change, StateChange::then);
		}
		this.changedOnes.wakeAfter(BURST.plus(this.delay.current()));
	}

	@Override
	public void broken(String why) {
		logger.debug("events broke off: {}", why);
	}

	/**
	 * Returns the id of the container that the event changed, {@link #RESOURCES} for a
	 * volume or network, or {@code null} if the index is not affected.
	 */
	private static @Nullable String changedBy(DaemonEvent event) {
		return switch (event.type()) {
			case "container" -> changesNothing(event.action()) ? null : event.actorId();
			case "network" -> event.attributes().getOrDefault("container", RESOURCES);
			case "volume" -> event.action().endsWith("mount") ? null : RESOURCES;
			default -> null;
		};
	}

	/** The daemon reports a health check only if its result has changed. */
	private static boolean changesNothing(String action) {
		return action.startsWith("exec_") || action.equals("top") || action.equals("attach") || action.equals("resize");
	}

	private void refresh() {
		Map<String, StateChange> changes;
		synchronized (this.changed) {
			changes = Map.copyOf(this.changed);
			this.changed.clear();
		}
		try {
			refresh(changes);
		}
		catch (EngineException ex) {
			keep(changes);
			throw ex;
		}
	}

	private void refresh(Map<String, StateChange> changes) {
		Map<String, StateChange> containers = new HashMap<>(changes);
		if (containers.remove(RESOURCES) != null) {
			this.resources.reconcile();
		}
		if (!containers.isEmpty()) {
			Map<String, StateChange> unlisted = (containers.size() > MANY) ? reconcile(containers)
					: this.tracker.refresh(containers);
			// some versions of Docker report the exit of a container before they list it
			if (!unlisted.isEmpty()) {
				keep(unlisted);
				this.changedOnes.wakeAfter(AGAIN);
			}
		}
	}

	private void keep(Map<String, StateChange> changes) {
		synchronized (this.changed) {
			changes.forEach((id, change) -> this.changed.merge(id, change, (newer, older) -> older.then(newer)));
		}
	}

	@Override
	public void close() {
		this.everything.close();
		this.changedOnes.close();
	}

}
