package com.deblox.dockermod.features.problems;

import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.index.ContainerEntry;

/** Tells a crash from a stop, as the nodes have reported it. It answers from memory. */
public record ContainerFailures(ShardedMap<Problem> reported) {

	/** Whether a container that does not run has ended without anybody's wish. */
	public boolean hasFailed(ContainerEntry container) {
		return this.reported.values()
			.stream()
			.anyMatch(
					(problem) -> problem.containerId().equals(container.id()) && problem.node().equals(container.node())
							&& (problem.kind() == Problem.Kind.FAILED || problem.kind() == Problem.Kind.START_FAILED));
	}

}
