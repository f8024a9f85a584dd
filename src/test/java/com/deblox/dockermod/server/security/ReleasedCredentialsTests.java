package com.deblox.dockermod.server.security;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.SignedJWT;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tokens, sessions and certificates are valid at released nodes and at today's. */
class ReleasedCredentialsTests {

	@Test
	void tokenKeepsItsClaimsAndSignature() throws Exception {
		SignedTokens tokens = new SignedTokens(Released.SECRET, Released.CLOCK);
		for (Sample sample : Released.samples("token")) {
			SignedToken token = sample.read((text) -> Objects.requireNonNull(tokens.verify(Requests.bytes(text))));
			SignedJWT today = SignedJWT.parse(tokens.sign(token));
			sample.pin("written", today::serialize);
			assertThat(today.verify(new MACVerifier(sample.bytes("key")))).as(sample.origin()).isTrue();
			sample.assertKept("header", today.getHeader().toString());
			sample.assertKept("claims", today.getPayload().toString());
		}
	}

	@Test
	void sessionOfTheWebUiKeepsItsClaimsAndEncryption() throws Exception {
		SessionSeal seal = new SessionSeal(Released.SECRET);
		for (Sample sample : Released.samples("session")) {
			WebUiSession session = sample.read((text) -> Objects.requireNonNull(seal.openSession(text)));
			JWEObject today = JWEObject.parse(seal.seal(WebUiSessions.USE, session.claims()));
			sample.pin("written", today::serialize);
			today.decrypt(new DirectDecrypter(sample.bytes("key")));
			assertThat(sample.written()).startsWith(today.getHeader().toBase64URL() + ".");
			sample.assertKept("claims", today.getPayload().toString());
		}
	}

	@Test
	void certificateKeepsItsAuthorityAndItsPerson() throws Exception {
		CertificateAuthority authority = Released.SECRET.authorities().getFirst();
		for (Sample sample : Released.samples("certificate")) {
			X509Certificate released = certificate(sample.bytes("written"));
			assertThat(Released.SECRET.authorityOf(released)).as(sample.origin()).isSameAs(authority);
			SignedToken token = sample.read((text) -> Objects.requireNonNull(PersonalCertificates.read(released)));
			X509Certificate today = PersonalCertificates.issue(token, released.getPublicKey(), authority);
			sample.pin("written", today::getEncoded);
			sample.pin("authority", () -> authority.certificate().getEncoded());
			X509Certificate trusted = certificate(sample.bytes("authority"));
			today.verify(trusted.getPublicKey());
			assertThat(today.getIssuerX500Principal()).isEqualTo(trusted.getSubjectX500Principal());
			assertThat(today.getSubjectAlternativeNames()).containsAll(released.getSubjectAlternativeNames());
			assertThat(today.getExtendedKeyUsage()).containsAll(released.getExtendedKeyUsage());
			assertSameBytes(today, released);
			assertSameBytes(authority.certificate(), trusted);
		}
	}

	/** Go's clients compare names and key ids as bytes. */
	private static void assertSameBytes(X509Certificate today, X509Certificate released) {
		assertThat(today.getIssuerX500Principal().getEncoded())
			.isEqualTo(released.getIssuerX500Principal().getEncoded());
		assertThat(today.getSubjectX500Principal().getEncoded())
			.isEqualTo(released.getSubjectX500Principal().getEncoded());
		assertThat(today.getNotBefore()).isEqualTo(released.getNotBefore());
		assertThat(today.getNotAfter()).isEqualTo(released.getNotAfter());
		assertThat(today.getCriticalExtensionOIDs()).isEqualTo(released.getCriticalExtensionOIDs());
		for (String id : List.of("2.5.29.14", "2.5.29.15", "2.5.29.19", "2.5.29.35")) {
			assertThat(today.getExtensionValue(id)).as(id).isEqualTo(released.getExtensionValue(id));
		}
	}

	@Test
	void tokenKeepsItsFingerprintInSessions() throws IOException {
		Released.assertDerived("token-fingerprint",
				(token) -> Tokens.fingerprint(token.getBytes(StandardCharsets.UTF_8)));
	}

	private static X509Certificate certificate(byte[] der) throws CertificateException {
		return (X509Certificate) CertificateFactory.getInstance("X.509")
			.generateCertificate(new ByteArrayInputStream(der));
	}

}
