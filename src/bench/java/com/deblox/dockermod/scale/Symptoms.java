package com.deblox.dockermod.scale;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the outcomes of calls, and prints the first faults of each kind.
 */
final class Symptoms {

	private static final int EXAMPLES = 3;

	private final Map<String, Integer> counts = new TreeMap<>();

	private int faults;

	synchronized void count(String outcome) {
		this.counts.merge(outcome, 1, Integer::sum);
	}

	synchronized void fault(String kind, String detail) {
		this.faults++;
		if (this.counts.merge("FAULT: " + kind, 1, Integer::sum) <= EXAMPLES) {
			Out.progress("FAULT at " + Instant.now() + ", " + kind + ": " + detail);
		}
	}

	void check(boolean isRight, String outcome, String fault, String detail) {
		if (isRight) {
			count(outcome);
		}
		else {
			fault(fault, detail);
		}
	}

	synchronized int faults() {
		return this.faults;
	}

	synchronized void print() {
		this.counts.forEach((outcome, count) -> Out.figures(outcome, count));
	}

}
