package com.deblox.dockermod.features.ingress.store;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

class ReleasedIngressTests {

	@Test
	void entriesKeepTheirFields() throws IOException {
		Released.assertRecord("ingress", IngressEntry.class);
	}

}
