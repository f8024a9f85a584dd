package com.deblox.dockermod.features.ingress.certificates;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class ChallengeResponderTests {

	@Test
	void testChallengePassesOnlyWithTheOwnAccountAndAWellFormedToken() throws IOException {
		IngressEntry.Account account = IngressEntry.Account.create();
		try (ChallengeResponder responder = new ChallengeResponder(() -> account)) {
			String server = "127.0.0.1:" + responder.open();
			AcmeIssuer.fetchToken(server, account);
			assertThatExceptionOfType(IngressException.class)
				.isThrownBy(() -> AcmeIssuer.fetchToken(server, IngressEntry.Account.create()))
				.withMessageContaining("does not pass a test challenge");
			URI odd = URI.create("http://" + server + ChallengeResponder.PREFIX + "%3Cb%3E".repeat(9));
			assertThat(new OutgoingHttp(Map.of(), null).send("GET", odd, Map.of(), null, Duration.ofSeconds(30), 0)
				.status()).isEqualTo(404);
		}
	}

}
