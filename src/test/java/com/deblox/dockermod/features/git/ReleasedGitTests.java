package com.deblox.dockermod.features.git;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

/** The stored entries of followed branches stay readable. */
class ReleasedGitTests {

	@Test
	void entriesKeepTheirFields() throws IOException {
		Released.assertRecord("git-entry", GitEntry.class);
	}

}
