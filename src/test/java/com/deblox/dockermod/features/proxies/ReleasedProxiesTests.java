package com.deblox.dockermod.features.proxies;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

class ReleasedProxiesTests {

	@Test
	void storedProxyKeepsItsFields() throws IOException {
		Released.assertRecord("proxies", ProxyState.class);
	}

}
