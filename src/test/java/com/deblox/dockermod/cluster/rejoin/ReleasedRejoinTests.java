package com.deblox.dockermod.cluster.rejoin;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

/** The answers by which nodes find the largest part of their cluster. */
class ReleasedRejoinTests {

	@Test
	void viewOfAMemberKeepsItsFormat() throws IOException {
		Released.assertRecord("member-view", MemberView.class);
	}

}
