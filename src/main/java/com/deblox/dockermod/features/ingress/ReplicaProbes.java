package com.deblox.dockermod.features.ingress;

import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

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

	private int round;

	ReplicaProbes(Predicate<String> connects, Clock clock) {
		this.connects = connects;
		this.clock = clock;
	}

	/** Runs a round, and forgets all other replicas. */
	void probe(List<Replica> replicas) {
		Map<String, Replica> byKey = new TreeMap<>();
		replicas.forEach((replica) -> byKey.put(keyOf(replica), replica));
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
	}

	private void connect(List<Replica> replicas) {
		List<Boolean> results = replicas.stream()
			.map(Replica::target)
			.gather(Gatherers.mapConcurrent(AT_ONCE, this.connects::test))
			.toList();
		for (int i = 0; i < results.size(); i++) {
			String key = keyOf(replicas.get(i));
			if (results.get(i)) {
				this.answering.add(key);
				this.silent.remove(key);
			}
			else {
				this.answering.remove(key);
				this.silent.putIfAbsent(key, this.clock.instant());
			}
		}
	}

	boolean answers(Replica replica) {
		return this.answering.contains(keyOf(replica));
	}

	/** Returns the sorted ids of the containers that accept connections. */
	List<String> answeringIds() {
		return this.answering.stream().map((key) -> key.substring(0, key.indexOf(' '))).distinct().sorted().toList();
	}

	@Nullable Instant silentSince(Replica replica) {
		return this.silent.get(keyOf(replica));
	}

	private static String keyOf(Replica replica) {
		return replica.id() + " " + replica.target();
	}

}
