package com.deblox.dockermod.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Tells the time in seconds, and waits.
 */
final class Time {

	private static final Duration LIMIT = Duration.ofMinutes(3);

	private static final Duration INTERVAL = Duration.ofMillis(100);

	private Time() {
	}

	/** Seconds since some fixed moment. */
	static double now() {
		return System.nanoTime() / 1e9;
	}

	static void pause(Duration time) {
		try {
			Thread.sleep(time);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	static void pauseUntil(double moment) {
		pause(Duration.ofNanos((long) (Math.max(0, moment - now()) * 1e9)));
	}

	/** Waits until the obstacle is {@code null}. The last one is the error message. */
	static void await(Supplier<@Nullable String> obstacle) throws IOException {
		double end = now() + LIMIT.toSeconds();
		for (String found = obstacle.get(); found != null; found = obstacle.get()) {
			if (now() > end) {
				throw new IOException("After " + LIMIT.toSeconds() + " s, " + found);
			}
			pause(INTERVAL);
		}
	}

}
