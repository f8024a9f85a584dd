package com.deblox.dockermod.features.problems;

import java.util.List;
import java.util.Set;

/**
 * The difference between the present problems and those that a receiver knows.
 *
 * @param flapping the keys of the begun problems that come and go
 * @param lasting the known problems of which the receiver is reminded
 * @param known the problems that the receiver knows before the call
 * @param total the number of the present problems
 */
record ProblemChanges(List<Problem> begun, Set<String> flapping, List<Problem> ended, List<Problem> lasting,
		List<Problem> known, int total) {

	ProblemChanges(List<Problem> begun, List<Problem> ended, List<Problem> known, int total) {
		this(begun, Set.of(), ended, List.of(), known, total);
	}

	static ProblemChanges none(int total) {
		return new ProblemChanges(List.of(), List.of(), List.of(), total);
	}

	int count() {
		return this.begun.size() + this.ended.size();
	}

	/** The number of problems that the message names. */
	int lines() {
		return count() + this.lasting.size();
	}

}
