package com.deblox.dockermod;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import com.deblox.dockermod.base.tasks.BackgroundTask;

/**
 * Collects the old generation when it has grown, so that the node's memory follows its
 * live data. Java's serial collector would first fill the whole heap with garbage.
 * {@code jvm.options} makes it return the free part to the host. A collection stops the
 * node for some ms for each MB of live data, so it waits for a quiet time.
 */
final class HeapTrimmer {

	private static final String SERIAL_OLD_GENERATION = "Tenured Gen";

	private static final Duration INTERVAL = Duration.ofSeconds(15);

	/** An interval counts as quiet if the node used less CPU time than this. */
	private static final Duration QUIET = INTERVAL.dividedBy(20);

	private static final long LEAST_GROWTH = 12_000_000;

	private final LongSupplier used;

	private final Supplier<Duration> cpuTime;

	private final Runnable collect;

	private Duration worked = Duration.ZERO;

	private long live;

	HeapTrimmer(LongSupplier used, Supplier<Duration> cpuTime, Runnable collect) {
		this.used = used;
		this.cpuTime = cpuTime;
		this.collect = collect;
	}

	/** Begins with the garbage of the start. Does nothing with another collector. */
	static void start() {
		for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
			if (pool.getName().equals(SERIAL_OLD_GENERATION)) {
				System.gc();
				HeapTrimmer trimmer = new HeapTrimmer(() -> pool.getUsage().getUsed(),
						() -> ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO), System::gc);
				BackgroundTask.of("heap-trimmer", trimmer::trim).every(INTERVAL).startIdle();
			}
		}
	}

	void trim() {
		Duration before = this.worked;
		this.worked = this.cpuTime.get();
		long used = this.used.getAsLong();
		// the JVM may have collected by itself
		this.live = Math.min(this.live, used);
		if (used - this.live > Math.max(LEAST_GROWTH, this.live / 8)
				&& this.worked.minus(before).compareTo(QUIET) < 0) {
			this.collect.run();
			this.live = this.used.getAsLong();
		}
	}

}
