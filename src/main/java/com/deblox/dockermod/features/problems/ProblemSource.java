package com.deblox.dockermod.features.problems;

import java.util.List;

/**
 * A bean through which a feature hands in its problems, for the list, the webhook and
 * {@code dockermod doctor}.
 */
public interface ProblemSource {

	/** Returns those of the whole cluster. It must answer from memory, on any thread. */
	List<Problem> problems();

}
