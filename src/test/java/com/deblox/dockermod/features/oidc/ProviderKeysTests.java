package com.deblox.dockermod.features.oidc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.core.tokens.SignInTokens;
import com.deblox.dockermod.server.security.SignInException;
import com.deblox.dockermod.server.security.TestAuthority;
import com.nimbusds.jose.jwk.RSAKey;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * The keys of a provider that changes them, is down, hangs, or is set up wrongly.
 */
class ProviderKeysTests {

	private static final Duration SHORT = Duration.ofMillis(200);

	private static final Duration LONG = Duration.ofSeconds(30);

	private final TestProvider provider = TestProvider.get();

	private final RSAKey first = this.provider.key;

	private final TestClock clock = new TestClock();

	private final ProviderHttp http = new ProviderHttp(new OutgoingHttp(Map.of(), null));

	private final AtomicInteger fetches = new AtomicInteger();

	private volatile CompletableFuture<Boolean> answers = CompletableFuture.completedFuture(true);

	private final ProviderJwts jwts = new ProviderJwts(ClaimsMapperTests.settings(this.provider.issuer(), "users", "*"),
			new MetadataCache(this::fetch, this.clock), new SignInTokens(SignInNode.first().tokens()),
			Clock.systemUTC());

	@AfterEach
	void restore() {
		this.answers.complete(true);
		this.provider.key = this.first;
		this.provider.isDown = false;
	}

	@Test
	void keysAreFetchedWhenFirstNeededAndKept() {
		assertThat(this.fetches).hasValue(0);
		assertThat(accepts(this.first)).isTrue();
		this.clock.goOn(MetadataCache.PAUSE);
		assertThat(accepts(this.first)).isTrue();
		assertThat(this.fetches).hasValue(1);
	}

	@Slow
	@Test
	void newKeyIsFetchedButUnknownKeysCauseOneFetchInAPause() {
		assertThat(accepts(this.first)).isTrue();
		this.provider.key = TestProvider.newKey();
		assertThat(accepts(this.provider.key)).isFalse();
		this.clock.goOn(MetadataCache.PAUSE);
		assertThat(accepts(this.provider.key)).isTrue();
		for (int i = 0; i < 20; i++) {
			assertThat(accepts(this.first)).isFalse();
		}
		assertThat(this.fetches).hasValue(2);
	}

	@Slow
	@Test
	void withdrawnKeyEndsWithoutAnyTokenOfTheNewOne() {
		assertThat(accepts(this.first)).isTrue();
		this.provider.key = TestProvider.newKey();
		this.clock.goOn(MetadataCache.FRESH);
		await().until(() -> !accepts(this.first));
	}

	@Test
	void knownKeyWorksWhileTheProviderHangsOrIsDown() {
		assertThat(accepts(this.first)).isTrue();
		this.answers = new CompletableFuture<>();
		for (int day = 0; day < 3; day++) {
			this.clock.goOn(Duration.ofDays(1));
			assertThat(accepts(this.first)).isTrue();
		}
		await().until(() -> this.fetches.get() == 2);
		this.provider.isDown = true;
		this.answers.complete(true);
		await().until(() -> {
			this.clock.goOn(Duration.ofDays(1));
			assertThat(accepts(this.first)).isTrue();
			return this.fetches.get() > 2;
		});
	}

	@Test
	void firstTokenWhileTheProviderIsDownIsNoWrongToken() {
		this.provider.isDown = true;
		assertThatExceptionOfType(SignInException.class).isThrownBy(() -> accepts(this.first))
			.withMessageContaining("answers with status 502")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(503));
		this.provider.isDown = false;
		this.clock.goOn(MetadataCache.PAUSE);
		assertThat(accepts(this.first)).isTrue();
	}

	@Test
	void textThatIsNoTokenAsksNobody() {
		Random random = new Random(33);
		List<String> parts = Stream
			.of("null", "{}", "[]", "{\"alg\":\"none\"}", "{\"alg\":\"RS256\"}", "{\"alg\":7}", "{\"iss\":7}",
					"{\"iss\":\"dockermod\"}", "{\"alg\":\"dir\",\"enc\":\"A256GCM\"}", "[".repeat(5000), "")
			.map((json) -> Base64.getUrlEncoder()
				.withoutPadding()
				.encodeToString(json.getBytes(StandardCharsets.UTF_8)))
			.toList();
		for (int i = 0; i < 1000; i++) {
			assertThat(this.jwts.verify(random.ints(1 + random.nextInt(5), 0, parts.size())
				.mapToObj(parts::get)
				.collect(Collectors.joining(".")))).isNull();
		}
		assertThat(this.fetches).hasValue(0);
	}

	@Test
	void checkOfAWorkingProviderFindsNothing() {
		assertThat(examine(this.provider.issuer(), this.http, LONG)).containsOnlyKeys(ProviderCheck.ISSUER);
	}

	@Test
	void checkWhenTheIssuerDiffersNamesBoth() {
		assertThat(examine(this.provider.issuer() + "/", this.http, LONG)).containsEntry(ProviderCheck.PROBLEM,
				"the provider calls itself '" + this.provider.issuer() + "', and dockermod.oidc.issuer is '"
						+ this.provider.issuer() + "/'");
	}

	@Test
	void checkWhenTheProviderHangsOrIsGoneSaysSo() throws IOException {
		String issuer;
		try (ServerSocket silent = new ServerSocket(TestPorts.reserve(), 1, InetAddress.getLoopbackAddress())) {
			issuer = "http://127.0.0.1:" + silent.getLocalPort();
			assertThat(examine(issuer, this.http, SHORT).get(ProviderCheck.PROBLEM))
				.endsWith("does not answer in time");
		}
		assertThat(examine(issuer, this.http, LONG).get(ProviderCheck.PROBLEM)).endsWith("cannot be reached");
	}

	@Test
	void checkTrustsOnlyTheAuthorityOfTheSettingsAndOnlyAddressesWithTls(@TempDir Path folder)
			throws IOException, GeneralSecurityException {
		Path authority = folder.resolve("ca.pem");
		TestAuthority.Issued issued = new TestAuthority("CN=company").write(authority)
			.issue("CN=login", KeyPurposeId.id_kp_serverAuth);
		HttpsServer server = HttpsServer
			.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()), 0);
		server
			.setHttpsConfigurator(new HttpsConfigurator(SslBundle
				.of(new PemSslStoreBundle(
						PemSslStore.of(List.of(issued.getCertificateChain("")), issued.getPrivateKey("")), null))
				.createSslContext()));
		String issuer = "https://localhost:" + server.getAddress().getPort();
		server.createContext("/", (exchange) -> {
			try (exchange) {
				exchange.sendResponseHeaders(200, 0);
				String padding = exchange.getRequestURI().getPath().startsWith("/large") ? " ".repeat(600_000) : "";
				exchange.getResponseBody()
					.write((padding + "{\"issuer\": \"" + issuer + "\", \"authorization_endpoint\": \""
							+ this.provider.issuer() + "\"}")
						.getBytes(StandardCharsets.UTF_8));
			}
		});
		server.start();
		try {
			ProviderHttp trusting = new ProviderHttp(new OutgoingHttp(Map.of(), OidcProperties.trustIn(authority)));
			assertThat(examine(issuer, this.http, LONG).get(ProviderCheck.REMEDY)).endsWith("dockermod.oidc.ca-file");
			assertThat(examine(issuer, trusting, LONG)).containsEntry(ProviderCheck.PROBLEM,
					"the provider names no authorization_endpoint with https");
			assertThat(examine(issuer + "/large", trusting, LONG).get(ProviderCheck.PROBLEM))
				.endsWith("sends too much");
		}
		finally {
			server.stop(0);
		}
	}

	private static Map<String, String> examine(String issuer, ProviderHttp http, Duration time) {
		return new ProviderCheck(ClaimsMapperTests.settings(issuer, "users", "*"),
				() -> ProviderMetadata.fetch(issuer, http, Deadline.in(time)))
			.examine();
	}

	private ProviderMetadata fetch() {
		this.fetches.incrementAndGet();
		this.answers.join();
		return ProviderMetadata.fetch(this.provider.issuer(), this.http, Deadline.in(LONG));
	}

	private boolean accepts(RSAKey key) {
		try {
			return this.jwts.verify(TestProvider.sign(this.provider.claims("ann"), key)) != null;
		}
		catch (SignInException ex) {
			if (ex.status() != 401) {
				throw ex;
			}
			return false;
		}
	}

}
