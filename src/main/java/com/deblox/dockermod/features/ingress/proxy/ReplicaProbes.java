package com.deblox.dockermod.features.ingress.proxy;

import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.Replica;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which replicas accept connections from this host. A round tries those that
 * are new or have failed, and one other replica of each host, in turn. If that one fails,
 * its whole host is tried. For one thread.
 */
final class ReplicaProbes {

	private static final int AT_ONCE = 128;

	private final Predicate<String> connects;

	private final Clock clock;

	private final Set<String> answering = new HashSet<>();

	private final Map<String, Instant> silent = new HashMap<>();

	private final ReplicaProtocols protocols;

	private List<Replica> probed = List.of();

	private int round;

	ReplicaProbes(Predicate<String> connects, ReplicaProtocols protocols, Clock clock) {
		this.protocols = protocols;
		this.connects = connects;
		this.clock = clock;
	}

	/** Runs a round, and forgets all other replicas. */
	void probe(List<Replica> replicas) {
		Map<String, Replica> byKey = new TreeMap<>();
		replicas.forEach((replica) -> byKey.put(replica.key(), replica));
		this.answering.retainAll(byKey.keySet());
		this.silent.keySet().retainAll(byKey.keySet());
		this.round++;
		List<Replica> samples = byKey.values()
			.stream()
			.filter(this::answers)
			.collect(Collectors.groupingBy(Replica::node))
			.values()
			.stream()
			.map((ofHost) -> ofHost.get(Math.floorMod(this.round, ofHost.size())))
			.toList();
		connect(Stream.concat(samples.stream(), byKey.values().stream().filter((replica) -> !answers(replica)))
			.toList());
		Set<String> suspects = samples.stream()
			.filter((sample) -> !answers(sample))
			.map(Replica::node)
			.collect(Collectors.toSet());
		connect(byKey.values()
			.stream()
			.filter((replica) -> answers(replica) && suspects.contains(replica.node()))
			.toList());
		this.probed = List.copyOf(byKey.values());
		this.protocols.retain(byKey.keySet());
		List<Replica> connected = this.probed.stream().filter(this::answers).toList();
		this.protocols.check(connected);
		connected
			.forEach((replica) -> this.silent.compute(replica.key(), (key, since) -> this.protocols.isSilent(replica)
					? Objects.requireNonNullElseGet(since, this.clock::instant) : null));
	}

	private void connect(List<Replica> replicas) {
		List<Boolean> results = replicas.stream()
			.map(Replica::target)
			.gather(Gatherers.mapConcurrent(AT_ONCE, this.connects::test))
			.toList();
		for (int i = 0; i < results.size(); i++) {
			String key = replicas.get(i).key();
			if (results.get(i)) {
				this.answering.add(key);
			}
			else {
				this.answering.remove(key);
				this.silent.putIfAbsent(key, this.clock.instant());
			}
		}
	}

	boolean answers(Replica replica) {
		return this.answering.contains(replica.key());
	}

	/** Whether a replica accepts connections, and speaks the protocol of its label. */
	boolean works(Replica replica) {
		return answers(replica) && this.protocols.fits(replica);
	}

	/** Returns the sorted ids of the containers whose ports all work. */
	List<String> workingIds() {
		Set<String> failing = this.probed.stream()
			.filter((replica) -> !works(replica))
			.map(Replica::id)
			.collect(Collectors.toSet());
		return this.probed.stream().map(Replica::id).filter((id) -> !failing.contains(id)).distinct().toList();
	}

	Optional<IngressException> findMismatch(Replica replica) {
		return this.protocols.findMismatch(replica).filter((mismatch) -> answers(replica));
	}

	/** Describes the wrong protocols, by the id of the container. */
	Map<String, String> mismatches() {
		Map<String, String> reasons = new TreeMap<>();
		this.probed.forEach((replica) -> findMismatch(replica)
			.ifPresent((mismatch) -> reasons.put(replica.id(), String.valueOf(mismatch.getMessage()))));
		return reasons;
	}

	/**
	 * Returns since when a replica has accepted no connection, or answered no request.
	 */
	@Nullable Instant silentSince(Replica replica) {
		return this.silent.get(replica.key());
	}

}
