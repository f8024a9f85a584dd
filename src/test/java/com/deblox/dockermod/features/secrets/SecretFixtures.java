package com.deblox.dockermod.features.secrets;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.MemoryMap;

/** Secrets for the tests of other features. */
public final class SecretFixtures {

	private SecretFixtures() {
	}

	/** Returns a store with one secret. */
	public static SecretStore with(String owner, String project, String value) {
		SecretStore store = new SecretStore(new MemoryMap<Secret>().map, new NodeName("a"), Clock.systemUTC());
		store.set(new SecretName(owner, project, "PASSWORD"), value.getBytes(StandardCharsets.UTF_8), Map.of(),
				Caller.NODE);
		return store;
	}

}
