package com.deblox.dockermod.core.index;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Finds the ids of the containers with a name. Nearly every name has one id, which needs
 * no set. One thread at a time writes; any thread reads.
 */
final class IdsByName {

	private final Map<String, String> first = new ConcurrentHashMap<>();

	/** The other ids of a name that containers of several nodes have; immutable sets. */
	private final Map<String, Set<String>> others = new ConcurrentHashMap<>();

	Set<String> get(String name) {
		String id = this.first.get(name);
		Set<String> more = this.others.get(name);
		if (id == null || more == null) {
			return (id != null) ? Set.of(id) : Set.of();
		}
		return with(more, id);
	}

	Stream<Set<String>> shared() {
		return this.others.keySet().stream().map(this::get);
	}

	void add(String name, String id) {
		String holder = this.first.putIfAbsent(name, id);
		if (holder != null && !holder.equals(id)) {
			this.others.compute(name, (key, ids) -> with((ids != null) ? ids : Set.of(), id));
		}
	}

	void remove(String name, String id) {
		Set<String> more = this.others.get(name);
		if (!id.equals(this.first.get(name))) {
			this.others.computeIfPresent(name, (key, ids) -> without(ids, id));
		}
		else if (more == null) {
			this.first.remove(name);
		}
		else {
			String next = more.iterator().next();
			this.first.put(name, next);
			this.others.computeIfPresent(name, (key, ids) -> without(ids, next));
		}
	}

	private static Set<String> with(Set<String> ids, String id) {
		Set<String> union = new HashSet<>(ids);
		union.add(id);
		return Set.copyOf(union);
	}

	private static @Nullable Set<String> without(Set<String> ids, String id) {
		Set<String> rest = new HashSet<>(ids);
		rest.remove(id);
		return rest.isEmpty() ? null : Set.copyOf(rest);
	}

}
