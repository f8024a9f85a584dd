package com.deblox.dockermod.core.tokens;

import java.time.Clock;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TestTasks;
import com.deblox.dockermod.cluster.membership.WriteBarrier;
import com.deblox.dockermod.server.security.SignedTokens;
import com.hazelcast.core.HazelcastInstance;

import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;

/**
 * Parts of this package for the tests of others.
 */
public final class TokenFixtures {

	private TokenFixtures() {
	}

	public static HazelcastConfigCustomizer onTheWire() {
		return new TokensConfiguration().tokenSerializer();
	}

	public static IssuedTokens on(HazelcastInstance hazelcast, SignedTokens signer) {
		MirroredMap<TokenRecord> records = new MirroredMap<>(hazelcast, "issued-tokens");
		return new IssuedTokens(signer, records, new WriteBarrier(hazelcast, TestTasks.handlers(hazelcast), records),
				new RevocationFile(new DurableFile(null)), Clock.systemUTC());
	}

}
