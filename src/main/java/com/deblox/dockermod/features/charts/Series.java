package com.deblox.dockermod.features.charts;

import java.time.Instant;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

import tools.jackson.databind.node.ArrayNode;

/**
 * The last hour of one figure, in a ring with one value for each step. Steps are counted
 * since 1970, so all nodes have the same ones. Not thread-safe.
 */
final class Series {

	static final int STEP_SECONDS = 10;

	static final int STEPS = 360;

	private final float[] values = new float[STEPS];

	private long newest = Long.MIN_VALUE / 2;

	static long stepOf(Instant time) {
		return time.getEpochSecond() / STEP_SECONDS;
	}

	/** Gives the steps from {@code first} to {@code last} a value. */
	void put(long first, long last, double value) {
		if (Math.abs(last - this.newest) >= STEPS) {
			Arrays.fill(this.values, Float.NaN);
			this.newest = last;
		}
		while (this.newest < last) {
			this.newest++;
			this.values[Math.floorMod(this.newest, STEPS)] = Float.NaN;
		}
		for (long step = Math.max(first, this.newest - STEPS + 1); step <= last; step++) {
			this.values[Math.floorMod(step, STEPS)] = (float) value;
		}
	}

	/** Returns the value of a step, or NaN if it has none. */
	float get(long step) {
		return (step <= this.newest && step > this.newest - STEPS) ? this.values[Math.floorMod(step, STEPS)]
				: Float.NaN;
	}

	/** Returns the highest value of the hour that ends with a step. */
	double peak(long last) {
		return hour(last).max().orElse(0);
	}

	/** Returns by how much the values of that hour differ. A missing one counts as 0. */
	double range(long last) {
		return peak(last) - (Float.isNaN(get(last - STEPS + 1)) ? 0 : hour(last).min().orElse(0));
	}

	private DoubleStream hour(long last) {
		return LongStream.rangeClosed(last - STEPS + 1, last)
			.mapToDouble(this::get)
			.filter((value) -> !Double.isNaN(value));
	}

	/**
	 * Writes the hour that ends with a step, with {@code null} for a missing value.
	 * @param isWhole whether the values are whole numbers; others get one decimal
	 */
	void writeTo(ArrayNode out, long last, boolean isWhole) {
		for (long step = last - STEPS + 1; step <= last; step++) {
			double value = get(step);
			if (Double.isNaN(value)) {
				out.addNull();
			}
			else if (isWhole) {
				out.add(Math.round(value));
			}
			else {
				out.add(Math.round(value * 10) / 10.0);
			}
		}
	}

}
