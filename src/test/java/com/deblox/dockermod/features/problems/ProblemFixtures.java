package com.deblox.dockermod.features.problems;

import java.time.Clock;
import java.util.List;

import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.ShardFixtures;
import com.deblox.dockermod.core.index.ContainerIndex;

import static org.mockito.Mockito.mock;

/**
 * Creates the list of problems for the tests of other packages.
 */
public final class ProblemFixtures {

	private ProblemFixtures() {
	}

	public static Problems on(TestNode node, ContainerIndex index) {
		return new Problems(node.nodes, ShardFixtures.alone(node.nodes.self().value(), Problem::node), index, mock(),
				List::of, Clock.systemUTC());
	}

	public static List<String> summaries(TestNode node) {
		return on(node, mock()).all().stream().map(Problem::summary).toList();
	}

}
