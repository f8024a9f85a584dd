package com.deblox.dockermod.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The settings and the shrinking that the random series share. */
public final class LifeSeries {

	private LifeSeries() {
	}

	public static long seed() {
		return Long.parseLong(setting("DOCKERMOD_SEED", Long.toString(System.currentTimeMillis())));
	}

	/** Returns whether the minutes in a variable have yet to pass, counted from now. */
	public static BooleanSupplier timer(String name, String minutes) {
		long end = System.nanoTime() + Duration.ofMinutes(Long.parseLong(setting(name, minutes))).toNanos();
		return () -> System.nanoTime() - end < 0;
	}

	public static String setting(String name, String otherwise) {
		return System.getenv().getOrDefault(name, otherwise);
	}

	/** Returns the list without each half, then without each quarter, and so on. */
	public static <T> List<List<T>> withoutParts(List<T> items) {
		List<List<T>> smaller = new ArrayList<>();
		for (int size = items.size() / 2; size > 0; size /= 2) {
			for (int from = 0; from < items.size(); from += size) {
				List<T> rest = new ArrayList<>(items);
				rest.subList(from, Math.min(from + size, items.size())).clear();
				smaller.add(rest);
			}
		}
		return smaller;
	}

}
