package com.deblox.dockermod.features.ingress.replicas;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Report;

/**
 * Gives each replica of this host a <em>route port</em>: a port that only its own network
 * namespace passes on to the application. Docker gives the address of a stopped container
 * to the next one that starts, sooner than any proxy can learn of it. That container has
 * no rule for the port, so it refuses the proxy. One thread at a time may call
 * {@link #open}, and another one the other methods.
 */
public final class RoutePorts {

	/** Linux takes the ports of outgoing connections from a lower range. */
	static final int FIRST = 62_000;

	static final int COUNT = 2500;

	private static final Duration RETRY = Duration.ofMinutes(5);

	/** The time between the checks whether the rules still work. */
	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

	/** One helper can fail by chance, as when somebody removes it. */
	private static final int ATTEMPTS = 2;

	private static final int AT_ONCE = 128;

	private final Host host;

	private final Clock clock;

	/** A container keeps its ports when it restarts. */
	private final Map<ContainerPort, Integer> ports = new HashMap<>();

	/** The ids of the containers whose ports an earlier process has chosen. */
	private final Set<String> inherited = ConcurrentHashMap.newKeySet();

	private final Set<Rule> added = new HashSet<>();

	private final Map<Rule, Failure> failures = new HashMap<>();

	private int last;

	private Instant nextCheck = Instant.MIN;

	RoutePorts(Host host, Clock clock) {
		this.host = host;
		this.clock = clock;
	}

	/** Goes on where the report of an earlier process has left off. */
	void resume(Report report) {
		if (this.last != 0 || report.lastPort() == null) {
			return;
		}
		this.last = report.lastPort();
		for (Replica replica : report.replicas()) {
			if (replica.endpoint() != null && replica.endpoint().containerPort() != null) {
				this.ports.put(new ContainerPort(replica.id(), replica.endpoint().applicationPort()),
						replica.endpoint().port());
				this.inherited.add(replica.id());
			}
		}
	}

	/** Returns the port that was given out last, or 0. */
	int last() {
		return this.last;
	}

	/** Frees the ports of all containers but these. */
	void retain(Set<String> ids) {
		this.ports.keySet().removeIf((port) -> !ids.contains(port.id()));
	}

	/**
	 * Returns the route port for a port of a container. The ports take turns, because a
	 * proxy whose node is down still has those of removed containers.
	 * @param taken the ports at which the application listens
	 */
	int portOf(String id, int containerPort, Set<Integer> taken) {
		return this.ports.computeIfAbsent(new ContainerPort(id, containerPort), (absent) -> {
			int next = Math.max(this.last + 1 - FIRST, 0);
			this.last = IntStream.range(next, next + COUNT)
				.map((offset) -> FIRST + offset % COUNT)
				.filter((port) -> !taken.contains(port) && !this.ports.containsValue(port))
				.findFirst()
				.orElseThrow(
						() -> new IngressException("its host has " + COUNT + " ports with a domain", "remove some"));
			return this.last;
		});
	}

	/**
	 * Adds the rules that the running replicas lack.
	 * @return why a container that still runs cannot have its rule, by its id
	 */
	Map<String, String> open(List<Rule> rules) {
		this.added.retainAll(Set.copyOf(rules));
		this.failures.entrySet()
			.removeIf((entry) -> !rules.contains(entry.getKey())
					|| entry.getValue().retry().isBefore(this.clock.instant()));
		this.added.addAll(select(rules, (rule) -> this.inherited.contains(rule.id()) && answers(rule, rule.port())));
		this.inherited.clear();
		boolean checksAll = !this.clock.instant().isBefore(this.nextCheck);
		if (checksAll) {
			this.nextCheck = this.clock.instant().plus(CHECK_INTERVAL);
		}
		List<Rule> missing = select(rules, (rule) -> !this.failures.containsKey(rule)
				&& (!this.added.contains(rule) || (checksAll && isWithoutEffect(rule))));
		Map<Rule, String> reasons = Map.of();
		for (int attempt = 0; attempt < ATTEMPTS && !missing.isEmpty(); attempt++) {
			reasons = add(missing);
			missing = List.copyOf(reasons.keySet());
		}
		reasons
			.forEach((rule, reason) -> this.failures.put(rule, new Failure(reason, this.clock.instant().plus(RETRY))));
		this.added.removeAll(reasons.keySet());
		return this.failures.entrySet()
			.stream()
			.collect(Collectors.toMap((entry) -> entry.getKey().id(), (entry) -> entry.getValue().reason(),
					(first, second) -> first));
	}

	private Map<Rule, String> add(List<Rule> rules) {
		Map<Rule, String> reasons = new HashMap<>(this.host.add(rules));
		select(rules, this::isWithoutEffect)
			.forEach((rule) -> reasons.putIfAbsent(rule, "the container ignores the rule"));
		// another container may have answered in the place of one that has stopped
		reasons.keySet().removeIf((rule) -> !this.host.isCurrent(rule));
		this.added.addAll(rules);
		return reasons;
	}

	/**
	 * Whether only the application's own port answers, as after the container has flushed
	 * its rules, or in a runtime with a kernel of its own. An application that just
	 * starts or exits can look so once, but not twice.
	 */
	private boolean isWithoutEffect(Rule rule) {
		return IntStream.range(0, 2)
			.allMatch((round) -> !answers(rule, rule.port()) && answers(rule, rule.containerPort()));
	}

	private boolean answers(Rule rule, int port) {
		return this.host.connects(rule.address() + ":" + port);
	}

	private static List<Rule> select(List<Rule> rules, Predicate<Rule> test) {
		return rules.stream()
			.gather(Gatherers.mapConcurrent(AT_ONCE, (rule) -> Optional.of(rule).filter(test)))
			.flatMap(Optional::stream)
			.toList();
	}

	/**
	 * Passes a route port on to the port of an application, until its container stops.
	 *
	 * @param id the id of the container
	 * @param endpoint the id of its endpoint, which is new at each start
	 */
	record Rule(String id, String endpoint, String address, int port, int containerPort) {
	}

	/** The containers of this host. */
	interface Host {

		/** Adds rules, and returns the reason for each one that has failed. */
		Map<Rule, String> add(List<Rule> rules);

		/** Whether the container of a rule still has its endpoint. */
		boolean isCurrent(Rule rule);

		/** Whether {@code address:port} accepts connections. Any thread may call it. */
		boolean connects(String target);

	}

	private record ContainerPort(String id, int port) {
	}

	private record Failure(String reason, Instant retry) {
	}

}
