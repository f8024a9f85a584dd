package com.deblox.dockermod.server.security;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Set;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class SignedTokensTests {

	private static final String SECRET = "the-secret-of-the-cluster-and-long-enough";

	private static final Instant NOW = Instant.parse("2026-11-28T12:00:00Z");

	private static final SignedToken ALICE = new SignedToken("alice:1",
			new Caller("alice", Caller.Role.USER, Set.of("dev", "ops")), NOW, NOW.plus(Duration.ofDays(30)));

	private final ClusterSecret secret = new ClusterSecret(SECRET);

	private final SignedTokens tokens = new SignedTokens(this.secret, Clock.systemUTC());

	private @Nullable SignedToken verify(String token) {
		return this.tokens.verify(token.getBytes(StandardCharsets.UTF_8));
	}

	@Test
	void verifyWhenAnotherNodeSignedReturnsAllClaims() {
		String token = new SignedTokens(new ClusterSecret(SECRET), Clock.systemUTC()).sign(ALICE);
		assertThat(verify(token)).isEqualTo(ALICE).isSameAs(verify(token));
	}

	@Test
	void verifyWhenOneCharacterDiffersReturnsNull() {
		String token = this.tokens.sign(ALICE);
		verify(token);
		for (int i = 0; i < token.length() - 1; i++) {
			char other = (token.charAt(i) == 'A') ? 'B' : 'A';
			assertThat(verify(token.substring(0, i) + other + token.substring(i + 1))).as("character " + i).isNull();
		}
	}

	@Test
	void verifyWhenClaimsAreForgedReturnsNull() {
		String[] parts = this.tokens.sign(ALICE).split("\\.", -1);
		String claims = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8);
		assertThat(claims).contains("\"role\":\"user\"");
		assertThat(verify(parts[0] + "." + base64(claims.replace("\"user\"", "\"admin\"")) + "." + parts[2])).isNull();
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@ValueSource(strings = { "none", "None", "HS384", "RS256", "ES256", "dir" })
	void verifyWhenHeaderNamesAnotherAlgorithmReturnsNull(String algorithm) {
		String[] parts = this.tokens.sign(ALICE).split("\\.", -1);
		String header = base64("{\"alg\":\"" + algorithm + "\"}");
		assertThat(verify(header + "." + parts[1] + "." + parts[2])).isNull();
		assertThat(verify(header + "." + parts[1] + ".")).isNull();
	}

	@Test
	void verifyWhenSignedForAnotherUseReturnsNull() throws Exception {
		JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder().jwtID("alice:1")
			.subject("alice")
			.claim("role", "user")
			.issueTime(Date.from(NOW))
			.expirationTime(Date.from(ALICE.expires()));
		assertThat(verify(signed(claims.issuer("dockermod").audience("dockermod").build()))).isNotNull();
		assertThat(verify(signed(claims.audience("other").build()))).isNull();
		assertThat(verify(signed(claims.audience("dockermod").issuer("other").build()))).isNull();
		assertThat(verify(signed(claims.issuer("dockermod").claim("role", "root").build()))).isNull();
		assertThat(verify(signed(claims.claim("role", "user").expirationTime(null).build()))).isNull();
	}

	private String signed(JWTClaimsSet claims) throws Exception {
		SignedJWT jwt = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
		jwt.sign(new MACSigner(this.secret.tokenKeys().getFirst()));
		return jwt.serialize();
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "", ".", "..", "ey..", "eyJ.eyJ.x", "a.b.c", "correct-horse-battery-staple", "ey", "....." })
	void verifyWhenNoJwtReturnsNull(String token) {
		assertThat(verify(token)).isNull();
	}

	@Test
	void verifyWhenTooLongReturnsNull() {
		assertThat(verify("ey.." + "a".repeat(SignedTokens.LONGEST))).isNull();
	}

	@Test
	void verifyWhenSecretDiffersReturnsNull() {
		assertThat(verify(new SignedTokens(new ClusterSecret(SECRET + "x"), Clock.systemUTC()).sign(ALICE))).isNull();
	}

	@Test
	void verifyWhenSecretIsReplacedAcceptsFormerOneUntilItsEnd(@TempDir Path folder) throws Exception {
		Path file = folder.resolve("secret");
		Files.writeString(file, SECRET);
		MovedClock clock = new MovedClock();
		SignedTokens tokens = new SignedTokens(
				ClusterSecret.of(new SecurityProperties(null, file, null, null, null), clock), clock);
		byte[] former = tokens.sign(ALICE).getBytes(StandardCharsets.US_ASCII);
		assertThat(tokens.verify(former)).isEqualTo(ALICE);
		replace(file, SECRET + "-new\n" + SECRET, clock);
		assertThat(tokens.verify(former)).isEqualTo(ALICE);
		byte[] fresh = tokens.sign(ALICE).getBytes(StandardCharsets.US_ASCII);
		assertThat(fresh).isNotEqualTo(former);
		replace(file, SECRET + "-new", clock);
		assertThat(tokens.verify(former)).isNull();
		assertThat(tokens.verify(fresh)).isEqualTo(ALICE);
	}

	private static void replace(Path file, String secrets, MovedClock clock) throws Exception {
		Files.writeString(file, secrets);
		clock.now = clock.now.plusSeconds(2);
		Files.setLastModifiedTime(file, FileTime.from(clock.now));
	}

	@Test
	void withoutSecretNoTokenIsSignedOrAccepted() {
		SignedTokens open = new SignedTokens(new ClusterSecret(null), Clock.systemUTC());
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> open.sign(ALICE))
			.withMessageContaining("This node has no secret")
			.withMessageContaining("dockermod.security.secret-file");
		String token = new SignedTokens(new ClusterSecret(""), Clock.systemUTC()).sign(ALICE);
		assertThat(open.verify(token.getBytes(StandardCharsets.US_ASCII))).isNull();
	}

	@Test
	void isExpiredAllowsForDifferentClocks() {
		MovedClock clock = new MovedClock();
		SignedTokens tokens = new SignedTokens(this.secret, clock);
		clock.now = ALICE.expires().plusSeconds(59);
		assertThat(tokens.isExpired(ALICE)).isFalse();
		clock.now = ALICE.expires().plusSeconds(61);
		assertThat(tokens.isExpired(ALICE)).isTrue();
	}

	private static String base64(String text) {
		return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * A clock that stands until a test moves it.
	 */
	private static final class MovedClock extends Clock {

		private Instant now = NOW;

		@Override
		public java.time.ZoneId getZone() {
			return java.time.ZoneOffset.UTC;
		}

		@Override
		public Clock withZone(java.time.ZoneId zone) {
			return this;
		}

		@Override
		public Instant instant() {
			return this.now;
		}

	}

}
