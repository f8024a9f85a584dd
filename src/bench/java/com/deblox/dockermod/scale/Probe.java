package com.deblox.dockermod.scale;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Repeats a call on a thread of its own, and keeps the times.
 */
final class Probe {

	private final List<Double> millis = new ArrayList<>();

	private final List<Answer> failures = new ArrayList<>();

	private final Thread thread;

	private volatile boolean stopped;

	Probe(Duration pause, Supplier<Answer> call) {
		this.thread = Thread.ofPlatform().daemon().start(() -> {
			while (!this.stopped) {
				double begin = Time.now();
				Answer answer = call.get();
				this.millis.add((Time.now() - begin) * 1000);
				if (!answer.isOk()) {
					this.failures.add(answer);
				}
				Time.pause(pause);
			}
		});
	}

	static <T> T any(List<T> items) {
		return items.get(ThreadLocalRandom.current().nextInt(items.size()));
	}

	static double percentile(List<Double> values, int percent) {
		return values.stream()
			.sorted()
			.skip(Math.max(0, values.size() - 1L) * percent / 100)
			.findFirst()
			.orElse(Double.NaN);
	}

	static void printHeadings() {
		Out.row("", List.of("p50, ms", "p99, ms", "most, ms", "calls", "failed"));
	}

	/** Begins no further call. */
	void stop() {
		this.stopped = true;
	}

	/** Waits for the last call. */
	void finish() {
		stop();
		while (this.thread.isAlive()) {
			Time.pause(Duration.ofMillis(10));
		}
	}

	void print(String name) {
		finish();
		Out.figures(name, percentile(this.millis, 50), percentile(this.millis, 99), percentile(this.millis, 100),
				this.millis.size(), this.failures.size());
		if (!this.failures.isEmpty()) {
			Out.line("    the first failure: " + this.failures.getFirst());
		}
	}

}
