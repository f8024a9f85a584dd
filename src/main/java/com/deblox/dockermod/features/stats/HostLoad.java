package com.deblox.dockermod.features.stats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.core.streams.JsonLine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The load of the host on which this node runs, from Linux's {@code /proc}. All clients
 * get the same numbers for two seconds. Thread-safe.
 */
public final class HostLoad {

	private static final Logger logger = LoggerFactory.getLogger(HostLoad.class);

	private static final long FRESH = Duration.ofMillis(1900).toNanos();

	/**
	 * An older reading is not used: an average over a longer time would hide the current
	 * load.
	 */
	private static final long OLD = Duration.ofSeconds(10).toNanos();

	/** The positions of idle and iowait in {@code /proc/stat}. */
	private static final List<Integer> IDLE = List.of(3, 4);

	/** The number of fields that count. Guest time is already included in user time. */
	private static final int COUNTED = 8;

	private final Path proc;

	private @Nullable Reading last;

	private @Nullable String line;

	public HostLoad(Path proc) {
		this.proc = proc;
	}

	/** Returns a line of JSON, or {@code null} if this is the first reading. */
	synchronized @Nullable String line() {
		Reading last = this.last;
		long now = System.nanoTime();
		if (last != null && now - last.at() < FRESH) {
			return this.line;
		}
		try {
			Reading reading = read(now);
			this.line = (last != null && now - last.at() < OLD) ? describe(between(last, reading)) : null;
			this.last = reading;
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("The load of this host cannot be read: {}", ex.toString());
			this.line = null;
		}
		return this.line;
	}

	/**
	 * Measures for a caller that has this object to itself, and sets its own pace.
	 * @return {@code null} at the first call, and if the load cannot be read
	 */
	public synchronized @Nullable Load sinceLastCall() {
		Reading last = this.last;
		try {
			Reading reading = read(System.nanoTime());
			this.last = reading;
			return (last != null) ? between(last, reading) : null;
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("The load of this host cannot be read: {}", ex.toString());
			return null;
		}
	}

	private Reading read(long now) throws IOException {
		String[] times = Files.readAllLines(this.proc.resolve("stat")).getFirst().split(" +", -1);
		long idle = 0;
		long total = 0;
		for (int i = 0; i < Math.min(COUNTED, times.length - 1); i++) {
			long time = Long.parseLong(times[i + 1]);
			total += time;
			idle += IDLE.contains(i) ? time : 0;
		}
		return new Reading(now, idle, total);
	}

	private Load between(Reading before, Reading now) throws IOException {
		List<String> memory = Files.readAllLines(this.proc.resolve("meminfo"));
		long total = bytes(memory, "MemTotal:");
		long time = Math.max(1, now.total() - before.total());
		// Linux can correct iowait downwards
		long idle = Math.max(0, now.idle() - before.idle());
		return new Load(100.0 * Math.max(0, time - idle) / time, total - bytes(memory, "MemAvailable:"), total);
	}

	private static String describe(Load load) {
		return new JsonLine().with("time", Instant.now().toString())
			.with("cpu", load.cpu())
			.with("cpus", Runtime.getRuntime().availableProcessors())
			.with("memory", load.memory())
			.with("memoryTotal", load.memoryTotal())
			.line();
	}

	private static long bytes(List<String> memory, String name) {
		return memory.stream()
			.filter((line) -> line.startsWith(name))
			.mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
			.findFirst()
			.orElse(0);
	}

	/**
	 * The load between two readings.
	 *
	 * @param cpu in percent of all CPUs
	 * @param memory the bytes in use at the second reading
	 */
	public record Load(double cpu, long memory, long memoryTotal) {
	}

	/**
	 * The times of all CPUs.
	 *
	 * @param at when they were read, in the time of {@link System#nanoTime()}
	 */
	private record Reading(long at, long idle, long total) {
	}

}
