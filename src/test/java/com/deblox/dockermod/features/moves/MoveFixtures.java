package com.deblox.dockermod.features.moves;

import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.server.security.RoleRights;

import static org.mockito.Mockito.mock;

/**
 * Gives the tests of other packages the real {@link Moves}.
 */
public final class MoveFixtures {

	private MoveFixtures() {
	}

	/** The index is empty, so the order of a project or a volume must name its source. */
	public static Moves moves(Cluster cluster) {
		return new Moves(cluster, new RoleRights(), new SourceFinder(cluster, mock(), mock(), mock()));
	}

}
