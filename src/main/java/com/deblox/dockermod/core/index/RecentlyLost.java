package com.deblox.dockermod.core.index;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;

/**
 * Remembers for ten minutes what a node lost, such as a container or its copy of a
 * compose project, and finds it by its name. Thread-safe.
 *
 * @param <T> the type of what a node can lose
 */
final class RecentlyLost<T> {

	static final Duration REMEMBERED = Duration.ofMinutes(10);

	private final Clock clock;

	/** The things of each name by their node, the newest one last. */
	private final Map<String, Map<NodeName, Lost<T>>> names;

	/**
	 * Limits the number of names to {@code most}: the oldest are evicted first.
	 */
	RecentlyLost(int most, Clock clock) {
		this.clock = clock;
		this.names = new LinkedHashMap<>() {

			@Override
			protected boolean removeEldestEntry(Map.Entry<String, Map<NodeName, Lost<T>>> eldest) {
				return size() > most;
			}

		};
	}

	synchronized void remember(String name, NodeName node, T thing) {
		// reinserting makes it the newest
		Map<NodeName, Lost<T>> ofName = this.names.remove(name);
		ofName = (ofName != null) ? ofName : new LinkedHashMap<>(2);
		ofName.remove(node);
		ofName.put(node, new Lost<>(thing, this.clock.instant()));
		this.names.put(name, ofName);
	}

	/** Returns the last thing of each node that had the name, the newest one first. */
	synchronized List<T> find(String name) {
		Map<NodeName, Lost<T>> ofName = this.names.get(name);
		if (ofName == null) {
			return List.of();
		}
		Instant oldest = this.clock.instant().minus(REMEMBERED);
		ofName.values().removeIf((lost) -> !lost.since().isAfter(oldest));
		return ofName.values().stream().map(Lost::thing).toList().reversed();
	}

	synchronized Set<String> names() {
		return Set.copyOf(this.names.keySet());
	}

	private record Lost<T>(T thing, Instant since) {
	}

}
