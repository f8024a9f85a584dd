package com.deblox.dockermod.features.ingress.requests;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The latest requests of all sites at this host, in memory. Each site has the same share,
 * so a busy one pushes out only its own. Thread-safe.
 */
public final class AccessLog implements MeterBinder {

	/** For the failed requests of all sites, and again for the others. */
	public static final int ROOM = 10_000;

	/** A long request can end after its replica has left the routes. */
	private static final int FORMER_REPLICAS = 1000;

	private final Map<String, SiteLog> sites = new HashMap<>();

	private final SequencedMap<String, String> replicas = new LinkedHashMap<>();

	private final NodeName self;

	private final Clock clock;

	private MeterRegistry registry = new CompositeMeterRegistry();

	public AccessLog(NodeName self, Clock clock) {
		this.self = self;
		this.clock = clock;
	}

	@Override
	public synchronized void bindTo(MeterRegistry registry) {
		this.registry = registry;
		this.sites.clear();
	}

	/**
	 * Sets the sites, and forgets the requests of all others.
	 * @param addresses the address of each site, by its name
	 * @param replicas the title of each replica, by its address and port
	 */
	public synchronized void follow(Map<String, String> addresses, Map<String, String> replicas) {
		this.sites.entrySet()
			.stream()
			.filter((site) -> !addresses.containsKey(site.getKey()))
			.forEach((site) -> site.getValue().unregister(this.registry));
		this.sites.keySet().retainAll(addresses.keySet());
		addresses.forEach(
				(name, address) -> this.sites.computeIfAbsent(name, (absent) -> new SiteLog(address, this.registry)));
		this.sites.values().forEach((site) -> site.trim(share(), this.clock.instant().minus(Duration.ofHours(1))));
		replicas.forEach(this.replicas::putLast);
		while (this.replicas.size() > replicas.size() + FORMER_REPLICAS) {
			this.replicas.pollFirstEntry();
		}
	}

	private int share() {
		return Math.ceilDiv(ROOM, this.sites.size());
	}

	/**
	 * Adds a line of Traefik, unless it is incomplete, or belongs to no site.
	 * @param visitor finds the visitor in the addresses that a request has passed
	 */
	public synchronized void add(String text, UnaryOperator<String> visitor) {
		JsonNode line = DockerFormat.readLeniently(text.getBytes(StandardCharsets.UTF_8));
		String router = line.path("RouterName").asString("");
		// the name of a router is that of its site, with some endings
		for (int end = router.indexOf('@'); end > 0; end = router.lastIndexOf('-', end - 1)) {
			SiteLog site = this.sites.get(router.substring(0, end));
			if (site != null) {
				LoggedRequest request = LoggedRequest.of(line, this.self.value(), visitor,
						(target) -> this.replicas.getOrDefault(target, target));
				site.add(request, share());
				site.health().add(request, this.clock.instant().getEpochSecond());
				return;
			}
		}
	}

	/** Returns the outage of the site with a name, if it fails its visitors. */
	public synchronized Optional<Outage> outage(String name) {
		return Optional.ofNullable(this.sites.get(name))
			.map((site) -> site.health().outage(this.clock.instant().getEpochSecond()));
	}

	public synchronized Excerpt read(Query query) {
		Map<String, SiteLog> found = new HashMap<>(this.sites);
		found.keySet().retainAll(Set.copyOf(query.sites()));
		return new Excerpt(
				(query.tail() <= 0) ? List.of()
						: LoggedRequest.latest(found.values()
							.stream()
							.flatMap((site) -> site.requests(query.errors()))
							.filter((request) -> request.mayBeFor(query.host())), query.tail()),
				found.entrySet()
					.stream()
					.collect(Collectors.toMap(Map.Entry::getKey, (site) -> site.getValue().totals())));
	}

	/**
	 * Asks for the last requests of the sites with some names, or only for the failed
	 * ones.
	 *
	 * @param host one of the names that a wildcard serves, or {@code null} for all
	 */
	public record Query(List<String> sites, int tail, boolean errors, @Nullable String host) {
	}

	/**
	 * The status of the failed requests, and their share, when the outage was noticed.
	 */
	public record Outage(Instant since, int status, int percent) {
	}

	/** Those requests, and the sums of the last hour by the name of the site. */
	public record Excerpt(List<LoggedRequest> requests, Map<String, Totals> totals) {
	}

	/**
	 * The number of requests, of those with a status from 500 up, and their time
	 * together.
	 */
	public record Totals(long requests, long errors, double seconds) {

		public static final Totals NONE = new Totals(0, 0, 0);

		public Totals plus(Totals other) {
			return new Totals(this.requests + other.requests, this.errors + other.errors, this.seconds + other.seconds);
		}

	}

}
