package com.deblox.dockermod.core.tokens;

import java.time.Clock;

import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.cluster.membership.Membership;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TaskHandlers;
import com.deblox.dockermod.cluster.membership.WriteBarrier;
import com.deblox.dockermod.server.security.ProviderTokens;
import com.deblox.dockermod.server.security.SignedTokens;
import com.hazelcast.core.HazelcastInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import(SavedTokens.class)
class TokensConfiguration {

	private static final String FILE = "revoked-tokens";

	@Bean
	HazelcastConfigCustomizer tokenSerializer() {
		return (config) -> config.getSerializationConfig()
			.getCompactSerializationConfig()
			.addSerializer(new TokenRecord.Serializer());
	}

	@Bean
	MirroredMap<TokenRecord> tokenRecords(HazelcastInstance hazelcast) {
		return new MirroredMap<>(hazelcast, "issued-tokens");
	}

	/** Writes the revoked tokens of the file into the shared map at the start. */
	@Bean(initMethod = "restore")
	IssuedTokens issuedTokens(SignedTokens signer, MirroredMap<TokenRecord> tokenRecords, HazelcastInstance hazelcast,
			TaskHandlers handlers, Membership membership, StateFiles files, Clock clock) {
		IssuedTokens tokens = new IssuedTokens(signer, tokenRecords,
				new WriteBarrier(hazelcast, handlers, tokenRecords), new RevocationFile(files.inCache(FILE)), clock);
		membership.maintain(tokenRecords, (token) -> true, tokens::restore);
		return tokens;
	}

	@Bean
	HasUsers hasUsers(IssuedTokens tokens, ObjectProvider<ProviderTokens> provider) {
		return new HasUsers(tokens, provider.getIfAvailable() != null);
	}

}
