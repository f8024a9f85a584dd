package com.deblox.dockermod.features.secrets;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

class ReleasedSecretsTests {

	@Test
	void secretKeepsItsFields() throws IOException {
		Released.assertRecord("secret", Secret.class);
	}

}
