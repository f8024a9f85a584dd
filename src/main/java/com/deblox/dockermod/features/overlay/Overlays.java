package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.traffic.Departures;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this host's part of all overlays right. After each change, one thread
 * <ol>
 * <li>follows the hosts that share an overlay ({@link Neighbours}),
 * <li>brings the kernel into the state that they need ({@link KernelReconciler}),
 * <li>opens a name server for each overlay ({@link NameServer}, {@link NameRelay}),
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

	private static final Duration LAST_ANSWERS = Duration.ofMillis(200);

	private final LocalSegments local;

	private final Neighbours neighbours;

	private final OverlayDirectory directory;

	private final ChangeSignal signal;

	private final HostResolvers resolvers;

	private final Departures departures;

	/**
	 * Signals the changes of {@link #state}. It is a separate signal, so that the thread
	 * does not wake itself.
	 */
	private final ChangeSignal published = new ChangeSignal();

	private final KernelReconciler kernel = new KernelReconciler();

	private final Map<LocalNetwork, NameServer> servers = new HashMap<>();

	private final NameRelay relay = new NameRelay(NameServer.PORT, NameServer.DNS_PORT);

	private final Thread thread = Thread.ofVirtual().name("overlays").unstarted(this::run);

	private volatile State state = new State(-1, null, Map.of());

	/** The number of repairs in a row that failed, by the id of the network. */
	private final Map<String, Integer> failedRepairs = new HashMap<>();

	private @Nullable KernelState applied;

	private KernelReconciler.Result result = KernelReconciler.Result.NONE;

	Overlays(LocalSegments local, Neighbours neighbours, OverlayDirectory directory, ChangeSignal signal,
			HostResolvers resolvers, Departures departures) {
		this.departures = departures;
		this.local = local;
		this.neighbours = neighbours;
		this.directory = directory;
		this.signal = signal;
		this.resolvers = resolvers;
	}

	void start() {
		this.thread.start();
	}

	/** Returns the reason for each overlay that does not work here, by its id. */
	Map<String, String> failures() {
		return this.state.failures();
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
		// clear the interrupt, which has ended the loop, so that the handover can run
		Thread.interrupted();
		handOver();
		this.relay.close();
		this.servers.values().forEach(NameServer::close);
	}

	/**
	 * Hands DNS over to the substitutes before the sockets close, or the queries that
	 * wait in them would be lost.
	 */
	private void handOver() {
		KernelState kernelState = this.applied;
		if (kernelState != null && !this.servers.isEmpty()) {
			try {
				Firewall.handOver(kernelState);
				LockSupport.parkNanos(LAST_ANSWERS.toNanos());
			}
			catch (IOException ex) {
				logger.debug("The substitutes answer only after the end of this node", ex);
			}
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
			// wait for the neighbours' names before the name servers open; a substitute
			// answers meanwhile
			this.signal.await(
					() -> this.neighbours.all().stream().allMatch((other) -> other.state() != Neighbour.State.NEW),
					PATIENCE);
		}
		KernelState kernelState = new KernelState(
				networks.isEmpty() ? "" : this.directory.ownAddress().getAddress().getHostAddress(),
				networks.stream().map(this::wire).toList());
		// the sockets must exist before the rules lead to them
		Map<String, String> failures = new HashMap<>(serve(networks));
		if (repairs || !kernelState.equals(this.applied)) {
			apply(kernelState);
			this.servers.values().forEach(NameServer::announce);
			this.result.deserted().forEach(this.local::forgetIfDaemonIsDown);
			this.neighbours.store();
		}
		this.relay.update(routes(kernelState));
		failures.putAll(this.result.failures());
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
		List<Neighbour> others = this.neighbours.of(network);
		// each host prefers the neighbour whose name follows its own, so that no host is
		// the substitute of all
		String substitute = others.stream()
			.sorted(Comparator.comparing((Neighbour other) -> other.state() != Neighbour.State.FOLLOWED)
				.thenComparing((other) -> other.name().compareTo(this.directory.self()) < 0))
			.map((other) -> other.report().segment(network.id()))
			.filter(Objects::nonNull)
			.map(Segment::gateway)
			.filter((gateway) -> gateway != null && network.overlay().subnet().hasAddress(gateway))
			.findFirst()
			.orElse("");
		return new KernelState.Network(network,
				others.stream()
					.filter((other) -> !other.address().isUnresolved())
					.map((other) -> new KernelState.Host(other.name().value(),
							other.address().getAddress().getHostAddress(), other.report().key()))
					.toList(),
				substitute, this.local.fixedAddresses(network));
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

	/** Opens and closes name servers, and returns the failures. */
	private Map<String, String> serve(List<LocalNetwork> networks) {
		for (LocalNetwork network : List.copyOf(this.servers.keySet())) {
			if (!networks.contains(network)) {
				Objects.requireNonNull(this.servers.remove(network)).close();
			}
		}
		Map<String, String> failures = new HashMap<>();
		for (LocalNetwork network : networks) {
			try {
				if (!this.servers.containsKey(network)) {
					this.servers.put(network,
							NameServer.open(new InetSocketAddress(network.gateway(), NameServer.PORT),
									new DnsRecords(network, this.local, this.neighbours, this.signal, this.resolvers,
											this.departures)));
				}
			}
			catch (IOException ex) {
				failures.put(network.id(),
						"the name server cannot listen at " + network.gateway() + ":" + NameServer.PORT + " ("
								+ ex.getMessage() + "): give the program that has this port another one");
			}
		}
		return failures;
	}

	private List<NameRelay.Route> routes(KernelState kernelState) {
		return kernelState.networks()
			.stream()
			.filter((network) -> this.servers.containsKey(network.local()) && !network.substitute().isEmpty())
			.map((network) -> new NameRelay.Route(network.local().idOfDaemon(), network.local().gateway(),
					network.substitute(), network.clients()))
			.toList();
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
