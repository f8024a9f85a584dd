package com.deblox.dockermod.core.index;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds the ids of the containers in a group, such as a project or a network. One thread
 * at a time writes; any thread reads.
 */
final class IdsByGroup {

	private final Map<String, Set<String>> ids = new ConcurrentHashMap<>();

	/** Returns the ids in a group, sorted. */
	Stream<String> get(String group) {
		return this.ids.getOrDefault(group, Set.of()).stream().sorted();
	}

	/** Changes the groups of a container. A reader never misses a group that stays. */
	void change(String id, List<String> before, List<String> now) {
		now.forEach((group) -> this.ids.computeIfAbsent(group, (key) -> ConcurrentHashMap.newKeySet(1)).add(id));
		for (String group : before) {
			if (!now.contains(group)) {
				this.ids.computeIfPresent(group, (key, ids) -> (ids.remove(id) && ids.isEmpty()) ? null : ids);
			}
		}
	}

}
