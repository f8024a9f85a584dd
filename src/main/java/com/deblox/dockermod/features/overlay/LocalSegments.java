package com.deblox.dockermod.features.overlay;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the overlays of this host's daemon and their containers, by following the
 * daemon's events. Thread-safe.
 */
final class LocalSegments implements EventListener {

	private static final Logger logger = LoggerFactory.getLogger(LocalSegments.class);

	private static final Duration CALL_TIME = Duration.ofSeconds(15);

	private static final Set<String> CHANGES = Set.of("start", "die", "rename", "destroy", "health_status: starting",
			"health_status: healthy", "health_status: unhealthy");

	private final EngineClient daemon;

	private final ChangeSignal signal;

	private volatile List<LocalNetwork> networks = List.of();

	/** Whether this class has read the networks and their containers once. */
	private volatile boolean isLoaded;

	/** The containers that are in an overlay, by their ids. */
	private final Map<String, LocalContainer> containers = new ConcurrentSkipListMap<>();

	/** The containers that have had an event, and whose inspection has not begun yet. */
	private final Set<String> waiting = ConcurrentHashMap.newKeySet();

	private final AtomicInteger inspections = new AtomicInteger();

	/**
	 * Serializes the inspections of each container, so that an older answer of the daemon
	 * cannot replace a newer one.
	 */
	private final List<ReentrantLock> locks = Stream.generate(ReentrantLock::new).limit(64).toList();

	private final ReentrantLock listLock = new ReentrantLock();

	private final AtomicBoolean isOutdated = new AtomicBoolean();

	/** The containers whose inspection has failed, and must be repeated. */
	private final Set<String> failed = ConcurrentHashMap.newKeySet();

	private volatile boolean hasListFailed;

	private volatile boolean isSubscribed;

	/** Whether this class has read all containers since the daemon's events broke off. */
	private volatile boolean hasCaughtUp;

	LocalSegments(Engine daemon, ChangeSignal signal) {
		this.daemon = EngineClient.ofNode(daemon, CALL_TIME).onRefusal(Refusal.BROKE_OFF);
		this.signal = signal;
	}

	boolean isLoaded() {
		return this.isLoaded;
	}

	List<LocalNetwork> networks() {
		return this.networks;
	}

	/** Finds an overlay by its name, or by a prefix of its id in the cluster. */
	@Nullable LocalNetwork find(String reference) {
		return Stream
			.concat(networks().stream().filter((network) -> network.name().equals(reference)), networks().stream()
				.filter((network) -> reference.length() >= DockerFormat.SHORT_ID && network.id().startsWith(reference)))
			.findFirst()
			.orElse(null);
	}

	/** Whether a container is in an overlay. */
	boolean has(String container) {
		return this.containers.containsKey(container);
	}

	/**
	 * Whether this class learns of each start and stop, as it does not without a daemon.
	 */
	boolean followsDaemon() {
		return this.isSubscribed && this.hasCaughtUp;
	}

	/** Whether the daemon has reported a change that the endpoints do not show yet. */
	boolean isLate() {
		return this.inspections.get() > 0;
	}

	/** Returns the containers of a network that have an address. */
	List<Segment.Endpoint> endpoints(String network) {
		return this.containers.values()
			.stream()
			.map((container) -> container.endpoints().get(network))
			.filter((endpoint) -> endpoint != null && !endpoint.address().isEmpty())
			.toList();
	}

	/** Returns the containers that are in an overlay, by their ids. */
	Map<String, LocalContainer> containers() {
		return Collections.unmodifiableMap(this.containers);
	}

	/** Returns the addresses that containers have outside this host's slice. */
	List<String> fixedAddresses(LocalNetwork network) {
		return endpoints(network.id()).stream()
			.map(Segment.Endpoint::address)
			.filter((address) -> !network.overlay().addresses().contains(address))
			.toList();
	}

	/**
	 * Reads all networks and their containers again, if events may be missing.
	 * @param retries whether to repeat what has failed before
	 */
	void catchUp(boolean retries) {
		if (retries) {
			this.failed.forEach(this::refreshSoon);
		}
		if (!this.isOutdated.getAndSet(false) && !(retries && this.hasListFailed)) {
			return;
		}
		try {
			readNetworks();
			Set<String> ids = new HashSet<>(this.containers.keySet());
			if (!networks().isEmpty()) {
				List<String> names = networks().stream().map(LocalNetwork::name).toList();
				this.daemon
					.getOrMissing(DockerPath.of("containers", "json").with("all", 1).withFilter("network", names))
					.forEach((container) -> ids.add(new ContainerSummary(container).id()));
			}
			ids.forEach(this::refreshSoon);
			// wait for the inspections, so that the first report has all names, but not
			// forever, because the daemon can hang on one container
			this.signal.await(() -> this.hasCaughtUp || !isLate(), CALL_TIME);
			this.isLoaded = true;
			this.hasCaughtUp = true;
			this.hasListFailed = false;
		}
		catch (EngineException ex) {
			logger.debug("The overlays of the daemon are unknown: {}", ex.getMessage());
			this.hasListFailed = true;
		}
	}

	/**
	 * Takes the containers of a network for stopped while the daemon is down: a daemon
	 * that stops its containers as it shuts down sends no events for them.
	 */
	void stopIfDaemonIsDown(String network) {
		if (!this.isSubscribed) {
			this.containers.replaceAll(
					(id, container) -> container.endpoints().containsKey(network) ? container.stopped() : container);
		}
	}

	void readNetworks() {
		this.listLock.lock();
		try {
			this.networks = this.daemon.getOrMissing(DockerPath.of("networks"))
				.valueStream()
				.map(LocalNetwork::of)
				.filter(Objects::nonNull)
				.sorted(Comparator.comparing(LocalNetwork::id))
				.toList();
		}
		finally {
			this.listLock.unlock();
		}
		this.signal.send();
	}

	/**
	 * Asks the daemon for a container. After a failure, {@link #catchUp} repeats this.
	 */
	void refresh(String id) {
		try {
			inspect(id);
			this.failed.remove(id);
		}
		catch (EngineException ex) {
			logger.debug("The names of the container {} follow later: {}", id, ex.getMessage());
			this.failed.add(id);
		}
	}

	private void inspect(String id) {
		ReentrantLock lock = this.locks.get(Math.floorMod(id.hashCode(), this.locks.size()));
		lock.lock();
		try {
			this.waiting.remove(id);
			LocalContainer container = LocalContainer
				.of(this.daemon.getOrMissing(DockerPath.of("containers", id, "json")), networks());
			LocalContainer now = container.endpoints().isEmpty() ? null : container;
			if (!Objects.equals(now, this.containers.get(id))) {
				this.containers.compute(id, (key, before) -> now);
				this.signal.send();
			}
		}
		finally {
			lock.unlock();
		}
	}

	@Override
	public void subscribed() {
		this.isSubscribed = true;
		missed();
	}

	@Override
	public void missed() {
		this.isOutdated.set(true);
		this.signal.send();
	}

	@Override
	public void event(DaemonEvent event) {
		if (event.type().equals("container") && CHANGES.contains(event.action()) && has(event.actorId())) {
			refreshSoon(event.actorId());
		}
		else if (event.type().equals("network")
				&& networks().stream().anyMatch((network) -> network.idOfDaemon().equals(event.actorId()))) {
			String container = event.attributes().get("container");
			if (container != null) {
				refreshSoon(container);
			}
			else if (event.action().equals("destroy")) {
				missed();
			}
		}
	}

	private void refreshSoon(String id) {
		if (this.waiting.add(id)) {
			this.inspections.incrementAndGet();
			Thread.ofVirtual().name("overlay-inspect").start(() -> {
				try {
					refresh(id);
				}
				finally {
					this.inspections.decrementAndGet();
					this.signal.send();
				}
			});
		}
	}

	@Override
	public void broken(String reason) {
		// the containers can outlive their daemon, so their names stay
		this.isSubscribed = false;
		this.hasCaughtUp = false;
	}

}
