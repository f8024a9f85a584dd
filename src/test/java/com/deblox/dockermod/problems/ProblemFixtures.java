package com.deblox.dockermod.problems;

import java.time.Clock;
import java.util.List;

import com.deblox.dockermod.cluster.TestNode;
import com.deblox.dockermod.index.ContainerIndex;
import com.deblox.dockermod.replication.ShardFixtures;

/**
 * Creates the list of problems for the tests of other packages.
 */
public final class ProblemFixtures {

	private ProblemFixtures() {
	}

	public static Problems on(TestNode node, ContainerIndex index) {
		return new Problems(node.nodes, ShardFixtures.alone(node.nodes.self().value(), Problem::node), index, List::of,
				Clock.systemUTC());
	}

}
