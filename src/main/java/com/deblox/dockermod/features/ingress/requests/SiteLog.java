package com.deblox.dockermod.features.ingress.requests;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/**
 * The latest requests of one site at this host, and their sums. The failed ones have room
 * of their own, so they outlast the others. Not thread-safe.
 */
final class SiteLog {

	private static final Duration[] BUCKETS = LongStream.of(25, 100, 250, 1000, 2500, 10_000)
		.mapToObj(Duration::ofMillis)
		.toArray(Duration[]::new);

	/** The length of a time up to its minutes, as in {@code 2027-01-31T12:00}. */
	private static final int MINUTE = 16;

	private final Deque<LoggedRequest> answered = new ArrayDeque<>();

	private final Deque<LoggedRequest> failed = new ArrayDeque<>();

	private final NavigableMap<String, AccessLog.Totals> minutes = new TreeMap<>();

	private final List<Counter> statuses;

	private final Timer durations;

	private final SiteHealth health;

	SiteLog(String address, MeterRegistry registry) {
		this.health = new SiteHealth(address);
		this.statuses = IntStream.rangeClosed(1, 5)
			.mapToObj((digit) -> Counter.builder("dockermod.site.requests")
				.description("The requests for a site at this ingress host, by the class of their status")
				.tags("site", address, "status", digit + "xx")
				.register(registry))
			.toList();
		this.durations = Timer.builder("dockermod.site.request.duration")
			.description("The time from a request for a site to the end of its response, without WebSockets")
			.tag("site", address)
			.serviceLevelObjectives(BUCKETS)
			.register(registry);
	}

	SiteHealth health() {
		return this.health;
	}

	void add(LoggedRequest request, int room) {
		Deque<LoggedRequest> requests = request.hasFailed() ? this.failed : this.answered;
		requests.add(request);
		if (requests.size() > room) {
			requests.removeFirst();
		}
		this.statuses.get(Math.clamp(request.status() / 100 - 1L, 0, this.statuses.size() - 1)).increment();
		boolean isUpgrade = request.status() < 200;
		if (!isUpgrade) {
			this.durations.record(Duration.ofNanos(Math.round(request.seconds() * 1e9)));
		}
		this.minutes.merge(minuteOf(request.time()),
				new AccessLog.Totals(1, request.hasFailed() ? 1 : 0, isUpgrade ? 0 : request.seconds()),
				AccessLog.Totals::plus);
	}

	void trim(int room, Instant oldestSum) {
		for (Deque<LoggedRequest> requests : List.of(this.answered, this.failed)) {
			while (requests.size() > room) {
				requests.removeFirst();
			}
		}
		this.minutes.headMap(minuteOf(oldestSum.toString())).clear();
	}

	private static String minuteOf(String time) {
		return time.substring(0, Math.min(time.length(), MINUTE));
	}

	Stream<LoggedRequest> requests(boolean onlyFailed) {
		return onlyFailed ? this.failed.stream() : Stream.concat(this.failed.stream(), this.answered.stream());
	}

	AccessLog.Totals totals() {
		return this.minutes.values().stream().reduce(AccessLog.Totals.NONE, AccessLog.Totals::plus);
	}

	void unregister(MeterRegistry registry) {
		this.statuses.forEach(registry::remove);
		registry.remove(this.durations);
	}

}
