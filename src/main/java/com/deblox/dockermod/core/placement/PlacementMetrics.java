package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Counts placed and refused orders, and the nodes that each filter excluded. Thread-safe.
 */
final class PlacementMetrics {

	/** These filters apply to every order, so their counters exist from the start. */
	private static final List<String> COMMON_FILTERS = List.of("asked-for", "up", "registered", "draining");

	private final LongAdder placed = new LongAdder();

	private final LongAdder refused = new LongAdder();

	private final Map<String, LongAdder> refusals = new ConcurrentHashMap<>();

	private volatile @Nullable MeterRegistry registry;

	void placed() {
		this.placed.increment();
	}

	void refused() {
		this.refused.increment();
	}

	void refusedBy(String filter) {
		this.refusals.computeIfAbsent(filter, this::createCounter).increment();
	}

	private LongAdder createCounter(String filter) {
		LongAdder count = new LongAdder();
		MeterRegistry registry = this.registry;
		if (registry != null) {
			register(registry, filter, count);
		}
		return count;
	}

	void bindTo(MeterRegistry registry) {
		this.registry = registry;
		placements(this.placed, "placed").register(registry);
		placements(this.refused, "refused").register(registry);
		this.refusals.forEach((filter, count) -> register(registry, filter, count));
		COMMON_FILTERS.forEach((filter) -> this.refusals.computeIfAbsent(filter, this::createCounter));
	}

	private static void register(MeterRegistry registry, String filter, LongAdder count) {
		FunctionCounter.builder("dockermod.placement.refusals", count, LongAdder::sum)
			.description("Nodes that a filter excluded for a new container. `filter` is `asked-for`, `up`, "
					+ "`registered` or `draining`. These appear once they have excluded a node: `constraint`, "
					+ "`affinity`, `platform`, `cpus`, `container`, `volume`, `replaced`, `project`, `network`, `overlay`, "
					+ "`address`, `folder`, `guard`, `port`, `disk`, `reservation`, `testcontainers`")
			.tag("filter", filter)
			.register(registry);
	}

	private static FunctionCounter.Builder<LongAdder> placements(LongAdder count, String result) {
		return FunctionCounter.builder("dockermod.placements", count, LongAdder::sum)
			.description("Requests for a node for a build or for new containers (several in one request count once). "
					+ "`result` is `placed`, or `refused` if no node was suitable")
			.tag("result", result);
	}

}
