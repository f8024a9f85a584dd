package com.deblox.dockermod.server.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

import javax.security.auth.x500.X500Principal;

import com.deblox.dockermod.base.bytes.Sha256;

import org.springframework.util.function.SingletonSupplier;

/**
 * The certificate authority (CA) of one secret of the cluster. Each node derives the same
 * key and name, and signs its own copy of the CA certificate. These copies are
 * interchangeable. Thread-safe.
 */
public final class CertificateAuthority {

	/** The extended key usage {@code clientAuth}. */
	static final String FOR_CLIENTS = "1.3.6.1.5.5.7.3.2";

	/** The extended key usage {@code serverAuth}. */
	static final String FOR_SERVERS = "1.3.6.1.5.5.7.3.1";

	static final int DNS_NAME = 2;

	static final int URI_NAME = 6;

	static final int IP_ADDRESS = 7;

	/** Certificates are backdated by this much, since clocks differ. */
	static final Duration CLOCKS = Duration.ofDays(1);

	private static final String NAME = "DockerMod cluster ";

	private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00Z");

	/** RFC 5280's time for "no expiry": the CA is valid as long as its secret. */
	private static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

	private static final int KEY_ID_BYTES = 20;

	private final KeyPair keys;

	private final String fingerprint;

	private final String name;

	/** Tokens need only the fingerprint, and so no {@link CertificateWriter}. */
	private final Supplier<X509Certificate> certificate = SingletonSupplier.of(() -> vouchFor(this))::obtain;

	CertificateAuthority(byte[] seed) {
		this.keys = DerivedKey.of(seed);
		this.fingerprint = fingerprint(this.keys.getPublic());
		this.name = NAME + HexFormat.of().formatHex(keyId(this.keys.getPublic()), 0, 6);
	}

	/**
	 * Returns the fingerprint of a CA, which is the same on all nodes: the SHA-256 digest
	 * of its public key, in URL-safe Base64.
	 */
	public static String fingerprint(PublicKey key) {
		return Sha256.base64(key.getEncoded());
	}

	/**
	 * Generates a random key pair for a node or a user.
	 */
	public static KeyPair newKey() {
		try {
			KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
			generator.initialize(new ECGenParameterSpec(DerivedKey.CURVE));
			return generator.generateKeyPair();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("This Java lacks the curve P-256", ex);
		}
	}

	public String fingerprint() {
		return this.fingerprint;
	}

	public X509Certificate certificate() {
		return this.certificate.get();
	}

	/**
	 * Whether the name of a certificate's issuer is that of a cluster's CA. The signature
	 * is not checked.
	 */
	public static boolean isNamedIn(X509Certificate certificate) {
		return certificate.getIssuerX500Principal().getName().startsWith("CN=" + NAME);
	}

	/** Whether this CA has signed a certificate. Java caches the result. */
	public boolean hasSigned(X509Certificate certificate) {
		if (!certificate.getIssuerX500Principal().equals(new X500Principal("CN=" + this.name))) {
			return false;
		}
		try {
			certificate.verify(this.keys.getPublic());
			return true;
		}
		catch (GeneralSecurityException ex) {
			return false;
		}
	}

	/**
	 * Cross-signs another CA, so that clients that trust this one trust the other, too.
	 */
	X509Certificate vouchFor(CertificateAuthority other) {
		return new CertificateWriter(this.name, this.keys).forAuthority(other.name, other.keys.getPublic(), BEGIN,
				NO_END);
	}

	/**
	 * Signs the certificate of a node or of a user.
	 * @param subject the name that tools show
	 * @param use {@link #FOR_CLIENTS} or {@link #FOR_SERVERS}
	 */
	X509Certificate issue(String subject, PublicKey key, String use, List<AlternativeName> names, Instant begin,
			Instant end) {
		return new CertificateWriter(this.name, this.keys).forUse(subject, key, use, names, begin, end);
	}

	/**
	 * Derives the CA of private domains. It must not be that of the nodes, whose
	 * certificates clients trust under any name, because a proxy holds the keys.
	 */
	public static CertificateAuthority forSites(String secret) {
		return new CertificateAuthority(
				Sha256.newDigest().digest(("sites " + secret).getBytes(StandardCharsets.UTF_8)));
	}

	/** Signs the certificate of a site whose name no public CA signs. */
	public X509Certificate issueForSite(String domain, PublicKey key, Instant now, Duration lifetime) {
		return issue(domain, key, FOR_SERVERS,
				List.of(new AlternativeName(DNS_NAME, domain.getBytes(StandardCharsets.US_ASCII))), now.minus(CLOCKS),
				now.plus(lifetime));
	}

	static byte[] keyId(PublicKey key) {
		return Arrays.copyOf(Sha256.newDigest().digest(key.getEncoded()), KEY_ID_BYTES);
	}

	/**
	 * A subject alternative name.
	 *
	 * @param kind {@link #DNS_NAME}, {@link #URI_NAME} or {@link #IP_ADDRESS}
	 */
	@SuppressWarnings("ArrayRecordComponent")
	record AlternativeName(int kind, byte[] value) {
	}

}
