package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this host's part of all overlays right. After each change, one thread
 * <ol>
 * <li>follows the hosts that share an overlay ({@link Neighbours}),
 * <li>brings the kernel into the state that they need ({@link KernelReconciler}),
 * <li>gives the name server its table ({@link NamePublisher}),
 * <li>and writes the report for the neighbours ({@link ReportStream}).
 * </ol>
 * It leaves the kernel as it is when the node stops. On a host without overlays, it only
 * waits.
 */
final class Overlays implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Overlays.class);

	/**
	 * How often the node applies its state again, because other programs can remove links
	 * and rules, as a firewall does when it reloads.
	 */
	private static final Duration REPAIR_INTERVAL = Duration.ofSeconds(10);

	/** The longest wait for neighbours, which are then most likely down. */
	private static final Duration PATIENCE = Duration.ofSeconds(3);

	private final LocalSegments local;

	private final Neighbours neighbours;

	private final OverlayDirectory directory;

	private final ChangeSignal signal;

	private final NamePublisher names;

	/**
	 * Signals the changes of {@link #state}. It is a separate signal, so that the thread
	 * does not wake itself.
	 */
	private final ChangeSignal published = new ChangeSignal();

	private final KernelReconciler kernel = new KernelReconciler();

	private final Thread thread = Thread.ofVirtual().name("overlays").unstarted(this::run);

	private volatile State state = new State(-1, null, Map.of());

	/** The number of repairs in a row that failed, by the id of the network. */
	private final Map<String, Integer> failedRepairs = new HashMap<>();

	private @Nullable KernelState applied;

	private KernelReconciler.Result result = KernelReconciler.Result.NONE;

	Overlays(LocalSegments local, Neighbours neighbours, OverlayDirectory directory, ChangeSignal signal,
			NamePublisher names) {
		this.local = local;
		this.neighbours = neighbours;
		this.directory = directory;
		this.signal = signal;
		this.names = names;
	}

	void start() {
		this.thread.start();
	}

	/** Returns the reason for each overlay that does not work here, by its id. */
	Map<String, String> failures() {
		Map<String, String> failures = new HashMap<>(this.state.failures());
		String ofNames = this.names.failure();
		if (ofNames != null) {
			this.local.networks().forEach((network) -> failures.putIfAbsent(network.id(), ofNames));
		}
		return failures;
	}

	/** Opens the report for a neighbour, or returns {@code null} if there is none yet. */
	@Nullable ReportStream follow(Collection<String> networks) {
		return (this.state.report() == null) ? null
				: new ReportStream(() -> Objects.requireNonNull(this.state.report()).only(networks), this.published);
	}

	/** Waits until the kernel and the report show all changes until now. */
	void awaitChanges(Duration longest) {
		long changes = this.signal.count();
		this.published.await(() -> this.state.changes() >= changes, longest);
	}

	/** Waits until packets and names pass between this host and the other members. */
	void awaitLinks(LocalNetwork network) {
		awaitChanges(PATIENCE);
		this.published.await(() -> this.neighbours.of(network)
			.stream()
			.filter((neighbour) -> this.directory.isMember(neighbour.name()))
			.allMatch((neighbour) -> links(neighbour.report(), network, this.directory.self())
					&& links(this.state.report(), network, neighbour.name())),
				PATIENCE);
	}

	private static boolean links(@Nullable OverlayReport report, LocalNetwork network, NodeName node) {
		Segment segment = (report != null) ? report.segment(network.id()) : null;
		return segment != null && segment.linked().contains(node.value());
	}

	private void run() {
		Deadline repair = Deadline.in(Duration.ZERO);
		while (!Thread.currentThread().isInterrupted()) {
			long changes = this.signal.count();
			boolean repairs = repair.isExpired();
			repair = repairs ? Deadline.in(REPAIR_INTERVAL) : repair;
			try {
				update(changes, repairs);
			}
			catch (EngineException | HazelcastInstanceNotActiveException ex) {
				logger.debug("The overlays stay as they are: {}", ex.getMessage());
			}
			catch (RuntimeException ex) {
				logger.warn("The spread networks could not be updated", ex);
			}
			this.signal.await(() -> this.signal.count() != changes, repair.remaining());
		}
	}

	private void update(long changes, boolean repairs) {
		boolean isFirst = this.state.report() == null;
		this.local.catchUp(repairs);
		if (!this.local.isLoaded()) {
			return;
		}
		Map<Boolean, List<LocalNetwork>> isDuplicate = this.local.networks()
			.stream()
			.collect(Collectors.partitioningBy(this.directory::isDuplicate));
		List<LocalNetwork> networks = isDuplicate.getOrDefault(false, List.of());
		this.neighbours.update(networks);
		if (isFirst) {
			// wait for the neighbours' names before the table is replaced
			this.signal.await(
					() -> this.neighbours.all().stream().allMatch((other) -> other.state() != Neighbour.State.NEW),
					PATIENCE);
		}
		KernelState kernelState = new KernelState(
				networks.isEmpty() ? "" : this.directory.ownAddress().getAddress().getHostAddress(),
				networks.stream().map(this::wire).toList());
		// the name server must run before the rules lead to it
		this.names.serve(kernelState);
		if (repairs || !kernelState.equals(this.applied)) {
			apply(kernelState);
			this.result.deserted().forEach(this.local::stopIfDaemonIsDown);
			this.neighbours.store();
		}
		Map<String, String> failures = new HashMap<>(this.result.failures());
		isDuplicate.getOrDefault(true, List.of())
			.forEach((network) -> failures.put(network.id(), "the network " + network.name() + " has the addresses of "
					+ "another host: at the Docker engine of this host, remove its containers and the network"));
		if (repairs) {
			log(this.local.networks(), failures);
		}
		this.state = new State(changes,
				OverlayReport.of(this.result.key(), kernelState.networks().stream().map(this::segment).toList()),
				failures);
		this.published.send();
	}

	/**
	 * Logs only a failure that lasts, because a network also fails while the daemon
	 * removes it.
	 */
	private void log(List<LocalNetwork> networks, Map<String, String> failures) {
		this.failedRepairs.keySet().retainAll(failures.keySet());
		for (LocalNetwork network : networks) {
			String failure = failures.get(network.id());
			if (failure != null && this.failedRepairs.merge(network.id(), 1, Integer::sum) == 2) {
				logger.warn("The network {} does not work on this host, because {}", network.name(), failure);
			}
		}
	}

	private KernelState.Network wire(LocalNetwork network) {
		return new KernelState.Network(network,
				this.neighbours.of(network)
					.stream()
					.filter((other) -> !other.address().isUnresolved())
					.map((other) -> new KernelState.Host(other.name().value(),
							other.address().getAddress().getHostAddress(), other.report().key()))
					.toList());
	}

	private void apply(KernelState kernelState) {
		KernelState before = this.applied;
		this.applied = kernelState;
		try {
			boolean isUnused = kernelState.networks().isEmpty()
					&& ((before != null) ? before.networks().isEmpty() : !KernelReconciler.hasRemains());
			this.result = isUnused ? KernelReconciler.Result.NONE : this.kernel.apply(kernelState);
		}
		catch (IOException ex) {
			logger.debug("The links of the overlays stay as they are", ex);
			this.applied = kernelState.networks().isEmpty() ? before : kernelState;
			this.result = new KernelReconciler.Result(this.result.key(),
					kernelState.networks()
						.stream()
						.collect(Collectors.toMap((network) -> network.local().id(),
								(network) -> KernelReconciler.describe(ex))),
					Set.of());
		}
	}

	private Segment segment(KernelState.Network network) {
		String id = network.local().id();
		List<String> linked = network.hosts()
			.stream()
			.filter((host) -> !network.isEncrypted() || !host.key().isEmpty())
			.map(KernelState.Host::name)
			.toList();
		return new Segment(id, network.local().gateway(), linked, this.local.endpoints(id));
	}

	@Override
	public void close() {
		this.thread.interrupt();
		try {
			if (this.thread.join(PATIENCE)) {
				this.neighbours.store();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * The result of the thread's last round.
	 *
	 * @param changes the number of changes that it includes
	 * @param report the report, or {@code null} before the first round
	 * @param failures the reason for each overlay that does not work, by its id
	 */
	private record State(long changes, @Nullable OverlayReport report, Map<String, String> failures) {
	}

}
