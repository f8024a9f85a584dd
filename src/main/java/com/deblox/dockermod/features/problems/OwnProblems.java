package com.deblox.dockermod.features.problems;

import java.util.List;

/**
 * Shares the problems that a feature finds on this host with the other nodes.
 */
public interface OwnProblems {

	/** Replaces this host's problems of a kind. It does not block. */
	void report(Problem.Kind kind, List<Problem> problems);

}
