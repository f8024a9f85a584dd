package com.deblox.dockermod.features.problems;

import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;

/**
 * A bean through which a feature hands in its problems, for the list, the webhook and
 * {@code dockermod doctor}.
 */
public interface ProblemSource {

	/** Returns those of the whole cluster. It must answer from memory, on any thread. */
	List<Problem> problems();

	/** Whether the site or other subject of a problem has a part on a host. */
	default boolean dependsOn(Problem problem, NodeName host) {
		return false;
	}

	/** Says what is at stake with a lost node, for administrators, or nothing. */
	default String explainLoss(NodeName node) {
		return "";
	}

}
