package com.deblox.dockermod.core.index;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

/** What a release has stored about other hosts opens whole. */
class ReleasedOtherHostsTests {

	@Test
	void fileKeepsItsFields() throws IOException {
		Released.assertRecord("other-hosts", StoredHosts.class);
	}

}
