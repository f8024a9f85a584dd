package com.deblox.dockermod.features.overlay;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.networks.PathReport;
import org.jspecify.annotations.Nullable;

/**
 * Measures the paths from this host to its neighbours, looks for Docker's firewall rules,
 * and tells the cluster what is wrong. Thread-safe.
 */
final class PathWatch implements AutoCloseable {

	private static final Duration TICK = Duration.ofSeconds(2);

	/** With the measurements that confirm a fault, this stays below a minute. */
	private static final Duration WHILE_FINE = Duration.ofSeconds(40);

	private static final Duration WHILE_BROKEN = Duration.ofSeconds(5);

	/** The number of measurements in a row that must fail, since packets do get lost. */
	private static final int TRIES = 3;

	private static final Duration LONGEST_MEASUREMENTS = Duration.ofSeconds(20);

	private final Supplier<List<HostPath>> paths;

	private final Neighbour.Transport transport;

	private final BooleanSupplier lacksRules;

	private final BooleanSupplier dropsForwarded;

	private final Consumer<PathReport> cluster;

	private final Clock clock;

	private final BackgroundTask task = BackgroundTask.of("paths", this::run).every(TICK);

	/** The last result for each path, by its key. */
	private final Map<String, Result> results = new ConcurrentHashMap<>();

	private final Map<String, CompletableFuture<Result>> running = new ConcurrentHashMap<>();

	private Instant rulesChecked = Instant.MIN;

	private int checksWithoutRules;

	private long rulesLostSince;

	private @Nullable Long dropsSince;

	PathWatch(Supplier<List<HostPath>> paths, Neighbour.Transport transport, BooleanSupplier lacksRules,
			BooleanSupplier dropsForwarded, Consumer<PathReport> cluster, Clock clock) {
		this.paths = paths;
		this.transport = transport;
		this.lacksRules = lacksRules;
		this.dropsForwarded = dropsForwarded;
		this.cluster = cluster;
		this.clock = clock;
	}

	void start() {
		this.task.startIdle();
	}

	/** Starts the measurements that are due, and shares the results of earlier ones. */
	void run() {
		List<HostPath> paths = this.paths.get();
		this.results.keySet().retainAll(paths.stream().map(HostPath::key).collect(Collectors.toSet()));
		List<PathReport.Path> broken = new ArrayList<>();
		for (HostPath path : paths) {
			Result last = this.results.get(path.key());
			if (last == null || isDue(last.time(), last.isBroken())) {
				CompletableFuture<Result> _ = measure(path);
			}
			if (last != null && last.isBroken()) {
				broken.add(path.broken(last.largest(), last.brokenSince()));
			}
		}
		broken.removeIf((path) -> path.networks().isEmpty());
		checkRules();
		boolean drops = this.checksWithoutRules == 0 && this.dropsForwarded.getAsBoolean();
		if (drops != (this.dropsSince != null)) {
			this.dropsSince = drops ? Long.valueOf(this.clock.instant().getEpochSecond()) : null;
		}
		this.cluster.accept(new PathReport(this.rulesLostSince, broken, this.dropsSince));
	}

	private boolean isDue(Instant last, boolean isBroken) {
		return Duration.between(last, this.clock.instant()).abs().compareTo(isBroken ? WHILE_BROKEN : WHILE_FINE) >= 0;
	}

	/** A daemon that starts removes its rules for a moment, so one look is not enough. */
	private void checkRules() {
		if (isDue(this.rulesChecked, this.checksWithoutRules > 0)) {
			this.rulesChecked = this.clock.instant();
			this.checksWithoutRules = this.lacksRules.getAsBoolean() ? this.checksWithoutRules + 1 : 0;
			if (this.checksWithoutRules <= 2) {
				this.rulesLostSince = (this.checksWithoutRules == 2) ? this.rulesChecked.getEpochSecond() : 0;
			}
		}
	}

	private CompletableFuture<Result> measure(HostPath path) {
		return this.running.compute(path.key(), (key, before) -> (before != null && !before.isDone()) ? before
				: CompletableFuture.supplyAsync(() -> confirm(path), Thread::startVirtualThread));
	}

	private Result confirm(HostPath path) {
		Result last = this.results.get(path.key());
		boolean wasBroken = last != null && last.isBroken();
		int largest = 0;
		for (int i = wasBroken ? 1 : TRIES; i > 0 && largest < path.mtu(); i--) {
			largest = Math.max(largest, path.measure(this.transport));
		}
		Instant now = this.clock.instant();
		Result result = new Result(largest, now,
				(largest == path.mtu()) ? 0 : (last != null && wasBroken) ? last.brokenSince() : now.getEpochSecond());
		this.results.put(path.key(), result);
		this.running.remove(path.key());
		if (result.isBroken() != wasBroken) {
			this.task.wake();
		}
		return result;
	}

	/**
	 * Checks a host that is about to get its first container of a network. Nobody could
	 * measure its paths before it had the network.
	 * @return why it reaches none of the network's containers, or {@code null}
	 */
	@Nullable String refuse(LocalNetwork network) {
		List<HostPath> needed = pathsToContainers(network);
		Map<HostPath, CompletableFuture<Result>> results = new LinkedHashMap<>();
		for (HostPath path : needed) {
			Result last = this.results.get(path.key());
			if (last != null && last.largest() >= network.mtu()) {
				return null;
			}
			results.put(path, measure(path));
		}
		String reason = null;
		for (HostPath path : needed) {
			// a measurement that does not end refuses nothing
			Result result = Objects.requireNonNull(results.get(path))
				.copy()
				.completeOnTimeout(new Result(path.mtu(), Instant.MIN, 0), LONGEST_MEASUREMENTS.toMillis(),
						TimeUnit.MILLISECONDS)
				.join();
			if (result.largest() >= network.mtu()) {
				return null;
			}
			// a host that has died meanwhile is no fault of this one
			if (reason == null && path.neighbour().state() == Neighbour.State.FOLLOWED) {
				reason = path.broken(result.largest(), 0).describe("it and " + path.neighbour().name());
			}
		}
		return reason;
	}

	private List<HostPath> pathsToContainers(LocalNetwork network) {
		return this.paths.get()
			.stream()
			.filter((path) -> path.networks().contains(network) && path.leadsToContainers(network))
			.toList();
	}

	@Override
	public void close() {
		this.task.close();
	}

	/**
	 * The result of a measurement.
	 *
	 * @param largest the size of the largest packet that has passed
	 * @param brokenSince since when full packets do not pass, in seconds since 1970, or 0
	 */
	private record Result(int largest, Instant time, long brokenSince) {

		boolean isBroken() {
			return this.brokenSince > 0;
		}

	}

}
