package com.deblox.dockermod.features.oidc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.TestPorts;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A provider on loopback whose answers a test writes. It checks nothing, and records what
 * it gets.
 */
final class ScriptedProvider implements AutoCloseable {

	private static final ECKey KEY = newKey();

	/** The discovery document. */
	final Map<String, Object> discovery = new ConcurrentHashMap<>();

	/** The claims of ID tokens, besides those that all have. */
	final Map<String, Object> idToken = new ConcurrentHashMap<>(Map.of("sub", "17"));

	final Map<String, Object> userInfo = new ConcurrentHashMap<>(Map.of("sub", "17"));

	/** The query of the last sign-in in a browser. */
	volatile Map<String, String> query = Map.of();

	volatile boolean sendsIdToken = true;

	private final Map<String, Answer> answers = new ConcurrentHashMap<>();

	private final Map<String, Received> received = new ConcurrentHashMap<>();

	private final HttpServer server;

	ScriptedProvider() {
		try {
			this.server = HttpServer
				.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), TestPorts.reserve()), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.discovery.putAll(Map.of("issuer", issuer(), "jwks_uri", issuer() + "/keys"));
		Map.of("authorization", "/authorize", "token", "/token", "userinfo", "/userinfo", "device_authorization",
				"/device")
			.forEach((name, path) -> this.discovery.put(name + "_endpoint", issuer() + path));
		answer("/device", 200, Map.of("device_code", "the-device-code", "user_code", "ABCD-EFGH", "verification_uri",
				issuer() + "/confirm", "expires_in", 300));
		this.server.createContext("/", this::serve);
		this.server.start();
	}

	private static ECKey newKey() {
		try {
			return new ECKeyGenerator(Curve.P_256).generate();
		}
		catch (JOSEException ex) {
			throw new IllegalStateException(ex);
		}
	}

	int port() {
		return this.server.getAddress().getPort();
	}

	String issuer() {
		return "http://127.0.0.1:" + port();
	}

	void answer(String path, int status, Map<String, ?> body) {
		this.answers.put(path, new Answer(status, body));
	}

	/** Signs the person in, and returns the code. */
	String authorize(URI address) {
		this.query = SignInSteps.fields(address.getRawQuery());
		return "the-code";
	}

	/** Ends the wait of a device flow. */
	void confirm(URI address) {
		assertThat(address).hasPath("/confirm");
		this.answers.remove("/token");
	}

	boolean wasAsked(String path) {
		return this.received.containsKey(path);
	}

	Received last(String path) {
		return Objects.requireNonNull(this.received.get(path), path);
	}

	String sign(Map<String, ?> claims) {
		Instant now = Instant.now();
		JWTClaimsSet.Builder all = new JWTClaimsSet.Builder().issuer(issuer())
			.audience(TestProvider.CLIENT)
			.issueTime(Date.from(now))
			.expirationTime(Date.from(now.plusSeconds(3600)))
			.claim("nonce", this.query.get("nonce"));
		claims.forEach(all::claim);
		try {
			SignedJWT jwt = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), all.build());
			jwt.sign(new ECDSASigner(KEY));
			return jwt.serialize();
		}
		catch (JOSEException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void serve(HttpExchange exchange) throws IOException {
		try (exchange) {
			String path = exchange.getRequestURI().getPath();
			this.received.put(path,
					new Received(
							SignInSteps
								.fields(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)),
							exchange.getRequestHeaders().getFirst("Authorization")));
			Answer answer = this.answers.getOrDefault(path, new Answer(200, usual(path)));
			byte[] body = JsonMapper.shared().writeValueAsBytes(answer.body());
			exchange.sendResponseHeaders(answer.status(), body.length);
			exchange.getResponseBody().write(body);
		}
	}

	private Map<String, ?> usual(String path) {
		return switch (path) {
			case "/keys" -> new JWKSet(KEY).toJSONObject();
			case "/userinfo" -> this.userInfo;
			case "/token" -> Map.of("access_token", "the-access-token", "token_type", "bearer", "refresh_token",
					"the-refresh-token", "id_token", this.sendsIdToken ? sign(this.idToken) : "");
			default -> this.discovery;
		};
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

	/** The form and the header {@code Authorization} of a request. */
	record Received(Map<String, String> form, @Nullable String authorization) {
	}

	private record Answer(int status, Map<String, ?> body) {
	}

}
