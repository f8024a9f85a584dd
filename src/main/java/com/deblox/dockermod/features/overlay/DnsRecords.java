package com.deblox.dockermod.features.overlay;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.core.traffic.Departures;
import org.jspecify.annotations.Nullable;

/**
 * The names that the containers of one overlay can resolve: those of the running
 * containers on this host and on live neighbours. Thread-safe.
 *
 * @param network the overlay at whose gateway the questions arrive
 */
record DnsRecords(LocalNetwork network, LocalSegments local, Neighbours neighbours, ChangeSignal signal,
		HostResolvers resolvers, Departures departures) implements NameServer.Zone {

	private static final String REVERSE = ".in-addr.arpa";

	/**
	 * The longest wait for the node to learn of a new container, which can send a query
	 * before the daemon has reported its start.
	 */
	private static final Duration START_TIME = Duration.ofSeconds(1);

	@Override
	public @Nullable List<byte[]> find(DnsQuestion question, String client) {
		// answer only this overlay, because containers of other networks can reach each
		// address of their host
		if (!this.network.overlay().subnet().contains(client)) {
			return null;
		}
		if (this.network.overlay().addresses().contains(client)) {
			this.signal.await(() -> !this.local.isLate() || this.local.containerAt(this.network.id(), client) != null,
					START_TIME);
		}
		LocalContainer asker = this.local.containerAt(this.network.id(), client);
		Map<String, Segment.Endpoint> own = (asker != null) ? asker.endpoints() : Map.of();
		List<LocalNetwork> visible = own.isEmpty() ? List.of(this.network)
				: own.keySet()
					.stream()
					.flatMap((id) -> this.local.networks().stream().filter((one) -> one.id().equals(id)))
					.toList();
		for (LocalNetwork one : visible) {
			List<byte[]> records = question.name().endsWith(REVERSE) ? findName(question, one)
					: findAddresses(question, one, resolveLink(question.name(), own.values(), client));
			if (records != null) {
				return records;
			}
		}
		return null;
	}

	/**
	 * Returns the host's name servers for a container that needs them. An internal
	 * overlay forwards nothing, even for a container with a second network, because the
	 * other containers could send queries with its address.
	 */
	@Override
	public List<InetSocketAddress> forwarders(String client) {
		LocalContainer asker = this.local.containerAt(this.network.id(), client);
		if (this.network.isInternal() || asker == null || !asker.usesHostServers()) {
			return List.of();
		}
		return this.resolvers.findForNode()
			.stream()
			.map((server) -> new InetSocketAddress(server, NameServer.DNS_PORT))
			.toList();
	}

	/**
	 * Resolves a name through the links of the container that asks. A query that a
	 * neighbour passes on comes from its gateway, so the links of all its containers
	 * count.
	 */
	private String resolveLink(String name, Collection<Segment.Endpoint> own, String client) {
		Stream<Segment.Endpoint> askers = own.isEmpty()
				? segments(this.network).filter((segment) -> segment.gateway().equals(client))
					.flatMap((segment) -> segment.endpoints().stream())
				: own.stream();
		return askers.map((asker) -> asker.links().get(name)).filter(Objects::nonNull).findFirst().orElse(name);
	}

	private @Nullable List<byte[]> findAddresses(DnsQuestion question, LocalNetwork network, String name) {
		String domain = "." + network.name().toLowerCase(Locale.ROOT);
		String plain = name.endsWith(domain) ? name.substring(0, name.length() - domain.length()) : name;
		List<Segment.Endpoint> found = endpoints(network)
			.filter((endpoint) -> endpoint.names().contains(name) || endpoint.names().contains(plain))
			.filter((endpoint) -> !this.neighbours.isSuperseded(endpoint))
			.collect(Collectors.toCollection(ArrayList::new));
		// filter by readiness first, because a departing container still answers
		// requests, and one that is starting does not
		prefer(found, (endpoint) -> endpoint.state() == null);
		prefer(found, (endpoint) -> endpoint.names().stream().noneMatch(this.departures::has));
		Collections.shuffle(found);
		return found.isEmpty() ? null : found.stream().map((endpoint) -> switch (question.type()) {
			case DnsQuestion.A -> endpoint.address();
			case DnsQuestion.AAAA -> endpoint.address6();
			default -> "";
		})
			.filter((address) -> !address.isEmpty())
			.map((address) -> InetAddress.ofLiteral(address).getAddress())
			.toList();
	}

	private static void prefer(List<Segment.Endpoint> endpoints, Predicate<Segment.Endpoint> isBetter) {
		List<Segment.Endpoint> better = endpoints.stream().filter(isBetter).toList();
		if (!better.isEmpty()) {
			endpoints.retainAll(better);
		}
	}

	private @Nullable List<byte[]> findName(DnsQuestion question, LocalNetwork network) {
		String reversed = question.name().substring(0, question.name().length() - REVERSE.length());
		String address = String.join(".", List.of(reversed.split("\\.", -1)).reversed());
		return endpoints(network)
			.filter((endpoint) -> endpoint.address().equals(address) && !endpoint.names().isEmpty())
			.map((endpoint) -> DnsQuestion.encode(endpoint.names().getFirst() + "." + network.name()))
			.filter(Objects::nonNull)
			.map((name) -> (question.type() == DnsQuestion.PTR) ? List.of(name) : List.<byte[]>of())
			.findFirst()
			.orElse(null);
	}

	private Stream<Segment.Endpoint> endpoints(LocalNetwork network) {
		return Stream.concat(this.local.endpoints(network.id()).stream(),
				segments(network).flatMap((segment) -> segment.endpoints().stream()));
	}

	private Stream<Segment> segments(LocalNetwork network) {
		return this.neighbours.all()
			.stream()
			.filter(Neighbour::isAlive)
			.map((neighbour) -> neighbour.report().segment(network.id()))
			.filter(Objects::nonNull);
	}

}
