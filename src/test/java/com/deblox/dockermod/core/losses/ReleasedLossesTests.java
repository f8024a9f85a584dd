package com.deblox.dockermod.core.losses;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

/** The released records of lost hosts. */
class ReleasedLossesTests {

	@Test
	void recordsKeepTheirFields() throws IOException {
		Released.assertRecord("lost-part", LostPart.class);
	}

}
