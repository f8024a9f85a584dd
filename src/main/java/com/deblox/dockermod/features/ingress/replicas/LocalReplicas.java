package com.deblox.dockermod.features.ingress.replicas;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.features.ingress.probes.ProtocolProbe;
import com.deblox.dockermod.features.ingress.sites.DomainLabels;
import com.deblox.dockermod.features.ingress.sites.ForeignLabels;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.IngressProblem.Subject;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.sites.VacantDomains;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Reads the containers of this host that ask for a domain. Thread-safe.
 */
public final class LocalReplicas {

	private static final Duration TIME = Duration.ofSeconds(10);

	/** Each node has the reports of all hosts in its memory. */
	private static final int MOST_OF_OWNER = 500;

	private final NodeName self;

	private final EngineClient daemon;

	/** Passes the filters of the host, which have the create records. */
	private final EngineClient host;

	private final IngressStore store;

	private final RoutePorts ports;

	private final Sites sites;

	/** By the id of the container, whose labels never change. */
	private final Map<String, DomainLabels> labels = new HashMap<>();

	private volatile @Nullable Snapshot snapshot;

	private volatile List<RoutePorts.Rule> rules = List.of();

	/** Why a container has no route ports, by its id. */
	private volatile Map<String, String> ruleFailures = Map.of();

	LocalReplicas(NodeName self, DockerEngine daemon, @Qualifier("hostEngine") Engine host, IngressStore store,
			RoutePorts ports, Sites sites) {
		this.sites = sites;
		this.self = self;
		this.daemon = EngineClient.ofNode(daemon, TIME);
		this.host = EngineClient.ofNode(host, TIME);
		this.store = store;
		this.ports = ports;
	}

	/** Returns the last result, or {@code null} if there is none. */
	public @Nullable Snapshot snapshot() {
		return this.snapshot;
	}

	public synchronized void forget() {
		this.snapshot = null;
		this.rules = List.of();
		this.labels.clear();
	}

	/**
	 * Adds the rules that the last refresh has asked for. That can take long, and holds
	 * up no refresh.
	 * @return whether the next refresh will have another result
	 */
	public boolean openPorts() {
		synchronized (this.ports) {
			Map<String, String> before = this.ruleFailures;
			this.ruleFailures = this.ports.open(this.rules);
			return !before.equals(this.ruleFailures);
		}
	}

	public synchronized Snapshot refresh() {
		List<ContainerSummary> containers = this.daemon.list("label", Labels.DOMAIN)
			.stream()
			.sorted(Comparator.comparingLong(ContainerSummary::created).thenComparing(ContainerSummary::id))
			.toList();
		List<NetworkDetails> networks = listBridges();
		Set<String> ids = containers.stream().map(ContainerSummary::id).collect(Collectors.toSet());
		this.labels.keySet().retainAll(ids);
		Optional.ofNullable(this.store.report(this.self)).ifPresent(this.ports::resume);
		this.ports.retain(ids);
		Map<Claimant, Long> claims = claims();
		List<Replica> replicas = new ArrayList<>();
		List<IngressProblem> problems = new ArrayList<>();
		List<Replica> broken = new ArrayList<>();
		Map<String, Integer> counts = new HashMap<>();
		for (ContainerSummary container : containers) {
			DomainLabels asked = this.labels.computeIfAbsent(container.id(), this::readLabels);
			int before = replicas.size();
			try {
				if (!asked.owner().isEmpty()
						&& counts.merge(asked.owner(), asked.sites().size(), Integer::sum) > MOST_OF_OWNER) {
					throw new IngressException(
							"the containers of its owner have more than " + MOST_OF_OWNER + " domains on this host",
							"remove some");
				}
				replicas.addAll(replicasOf(container, asked, networks, claims));
				checkSites(asked);
				checkProtection(container, asked);
			}
			catch (IngressException ex) {
				problems.add(ex.toProblem(Subject.SITE, this.self, container.name(), null,
						Instant.ofEpochSecond(container.created()))
					.withOwner(asked.owner()));
				if (replicas.size() == before) {
					broken.addAll(closedReplicasOf(container, asked, claims));
				}
			}
		}
		replicas.addAll(belowWildcards(broken, counts));
		this.rules = rulesOf(replicas, containers);
		if (this.snapshot == null) {
			// a replica that serves without a route port must not lose its route
			openPorts();
		}
		markRuleFailures(replicas, problems);
		Snapshot now = new Snapshot(replicas, problems,
				networks.stream()
					.map(LocalReplicas::overlayOf)
					.filter((id) -> !id.isEmpty())
					.collect(Collectors.toSet()),
				ownAddresses(), this.ports.last());
		this.snapshot = now;
		return now;
	}

	private void markRuleFailures(List<Replica> replicas, List<IngressProblem> problems) {
		Map<String, String> failures = this.ruleFailures;
		replicas.replaceAll((replica) -> (failures.containsKey(replica.id()) && replica.endpoint() != null)
				? replica.withoutRoutePort() : replica);
		replicas.stream()
			.filter((replica) -> failures.containsKey(replica.id()))
			.forEach((replica) -> problems.add(replica.problem(this.self.value(), replica.claimed(),
					"when " + replica.title() + " stops, another container can get its requests, because " + this.self
							+ " cannot give it a port of its own (" + failures.get(replica.id()) + ")",
					"check that this host has iptables, nsenter and free disk space, and restart the container")));
	}

	private Map<Claimant, Long> claims() {
		return this.store.reports()
			.flatMap((report) -> report.replicas().stream())
			.collect(Collectors.toMap((replica) -> new Claimant(replica.owner(), replica.project(), replica.site()),
					Replica::claimed, Math::min));
	}

	/** Lists the networks, those first that most ingress hosts reach. */
	private List<NetworkDetails> listBridges() {
		return this.daemon.get(DockerPath.of("networks"))
			.valueStream()
			.map(NetworkDetails::new)
			.filter((network) -> network.driver().equals("bridge"))
			.sorted(Comparator.comparing((NetworkDetails network) -> overlayOf(network).isEmpty())
				.thenComparing(NetworkDetails::isInternal)
				.thenComparing(NetworkDetails::exactName))
			.toList();
	}

	private static List<RoutePorts.Rule> rulesOf(List<Replica> replicas, List<ContainerSummary> containers) {
		Map<String, List<Replica>> byId = replicas.stream().collect(Collectors.groupingBy(Replica::id));
		return containers.stream()
			.flatMap((container) -> byId.getOrDefault(container.id(), List.of())
				.stream()
				.flatMap((replica) -> Stream.ofNullable(replica.endpoint()))
				.distinct()
				.map((endpoint) -> new RoutePorts.Rule(container.id(), container.endpoint(endpoint.network()).id(),
						endpoint.address(), endpoint.port(), endpoint.applicationPort())))
			.toList();
	}

	private List<Replica> replicasOf(ContainerSummary container, DomainLabels asked, List<NetworkDetails> networks,
			Map<Claimant, Long> claims) {
		if (asked.mistake() != null) {
			throw asked.mistake();
		}
		if (asked.sites().isEmpty()) {
			return List.of();
		}
		boolean isRunning = container.status().equals("running");
		Set<Integer> taken = Stream
			.concat(asked.routes().stream().map(DomainLabels.Route::port),
					container.ports().stream().map(ContainerSummary.Port::privatePort))
			.collect(Collectors.toSet());
		boolean isReady = isRunning
				&& Stream.of("(health: starting)", "(unhealthy)").noneMatch(container.statusText()::contains);
		return asked.routes()
			.stream()
			.filter((route) -> this.store.allows(asked.owner(), route.site().domain()))
			.map((route) -> replicaOf(container, asked.owner(), route, claims,
					isRunning ? endpointOf(container, networks, route.port(), taken) : null, isReady))
			.toList();
	}

	/** Describes a container that cannot serve as if it were stopped. */
	private List<Replica> closedReplicasOf(ContainerSummary container, DomainLabels asked, Map<Claimant, Long> claims) {
		Replica.Options options = new Replica.Options(ProtocolProbe.HTTP, false);
		return asked.named()
			.stream()
			.filter((site) -> this.store.allows(asked.owner(), site.domain()))
			.map((site) -> replicaOf(container, asked.owner(), new DomainLabels.Route(site, 0, List.of(), options),
					claims, null, false))
			.toList();
	}

	private List<Replica> belowWildcards(List<Replica> broken, Map<String, Integer> counts) {
		return broken.isEmpty() ? broken
				: broken.stream()
					.filter(new VacantDomains(this.sites.all())::mustClose)
					.filter((replica) -> replica.owner().isEmpty()
							|| counts.merge(replica.owner(), 1, Integer::sum) <= MOST_OF_OWNER)
					.toList();
	}

	private Replica replicaOf(ContainerSummary container, String owner, DomainLabels.Route route,
			Map<Claimant, Long> claims, Replica.@Nullable Endpoint endpoint, boolean isReady) {
		String project = ContainerEntry.indexed(container.label(Labels.PROJECT));
		String service = project.isEmpty() ? TemporaryName.original(container.name())
				: ContainerEntry.indexed(container.label(Labels.SERVICE));
		return new Replica(container.id(), this.self.value(), owner, project, service, route.site(),
				claims.getOrDefault(new Claimant(owner, project, route.site()), container.created()), endpoint,
				isReady && route.middlewares().isEmpty(), new Replica.Guard(route.middlewares(), isReady),
				route.options(), TemporaryName.isRetired(container.name()));
	}

	private void checkSites(DomainLabels asked) {
		for (SiteAddress site : asked.sites()) {
			if (!this.store.allows(asked.owner(), site.domain())) {
				throw new IngressException(asked.owner() + " may not use " + site.domain(),
						"ask an administrator to run 'dockermod domains grant " + SiteAddress.quoted(site.domain())
								+ " " + asked.owner() + "'");
			}
		}
	}

	private void checkProtection(ContainerSummary container, DomainLabels asked) {
		if (!asked.sites().isEmpty()) {
			ForeignLabels.findLostProtection(container.labels(), this.store::middleware).ifPresent((lost) -> {
				throw lost;
			});
		}
	}

	private DomainLabels readLabels(String id) {
		ContainerDetails container = this.host.find(id);
		return (container != null)
				? DomainLabels.of(container, (label) -> Provenance.isRequested(label, container, this.host))
				: DomainLabels.NONE;
	}

	/**
	 * Only an address in a bridge network counts, so no route leads to the host's ports.
	 */
	private Replica.Endpoint endpointOf(ContainerSummary container, List<NetworkDetails> networks, int port,
			Set<Integer> taken) {
		for (NetworkDetails network : networks) {
			String address = container.endpoint(network.exactName()).address();
			if (!address.isEmpty()) {
				return new Replica.Endpoint(network.exactName(), overlayOf(network), address,
						this.ports.portOf(container.id(), port, taken), port);
			}
		}
		throw new IngressException("it has no IPv4 address of its own in a bridge network",
				"connect it to one, or put the labels on the container whose network it shares");
	}

	private static Set<String> ownAddresses() {
		try {
			return NetworkInterface.networkInterfaces()
				.flatMap(NetworkInterface::inetAddresses)
				.map(InetAddress::getHostAddress)
				.collect(Collectors.toSet());
		}
		catch (SocketException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String overlayOf(NetworkDetails network) {
		Overlay overlay = Overlay.of(network.json());
		return (overlay != null) ? overlay.id() : "";
	}

	/**
	 * This host at one moment.
	 *
	 * @param overlays the ids of its networks that span hosts
	 * @param addresses its own addresses, to which no route may lead
	 * @param lastPort the last route port that it has given out
	 */
	public record Snapshot(List<Replica> replicas, List<IngressProblem> problems, Set<String> overlays,
			Set<String> addresses, int lastPort) {
	}

	private record Claimant(String owner, String project, SiteAddress site) {
	}

}
