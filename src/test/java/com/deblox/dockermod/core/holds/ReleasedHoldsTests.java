package com.deblox.dockermod.core.holds;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

/** The holds that a release has stored open whole. */
class ReleasedHoldsTests {

	@Test
	void holdKeepsItsFieldsAndKey() throws IOException {
		Released.assertRecord("hold", HoldRecord.class);
	}

}
