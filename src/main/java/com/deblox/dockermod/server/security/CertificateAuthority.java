package com.deblox.dockermod.server.security;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import com.deblox.dockermod.base.bytes.Sha256;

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

	private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.id("1.2.840.10045.4.3.2"));

	private static final byte[] TRUE = Der.value(Der.BOOLEAN, new byte[] { -1 });

	private static final byte[] SIGNS_DATA = Der.value(Der.BITS, new byte[] { 7, (byte) 0x80 });

	private static final byte[] SIGNS_CERTIFICATES = Der.value(Der.BITS, new byte[] { 2, 0x04 });

	private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00Z");

	/** RFC 5280's time for "no expiry": the CA is valid as long as its secret. */
	private static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

	/** The longest common name that RFC 5280 allows. */
	private static final int LONGEST_NAME = 64;

	private static final int SERIAL_BITS = 127;

	private static final int KEY_ID_BYTES = 20;

	private static final SecureRandom RANDOM = new SecureRandom();

	private final KeyPair keys;

	private final String fingerprint;

	private final byte[] name;

	private final X509Certificate certificate;

	CertificateAuthority(byte[] seed) {
		this.keys = DerivedKey.of(seed);
		this.fingerprint = fingerprint(this.keys.getPublic());
		this.name = name(NAME + HexFormat.of().formatHex(keyId(this.keys.getPublic()), 0, 6));
		this.certificate = vouchFor(this);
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
		return this.certificate;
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
		if (!certificate.getIssuerX500Principal().equals(this.certificate.getSubjectX500Principal())) {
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
		return sign(other.name, other.keys.getPublic(), BEGIN, NO_END, extension("2.5.29.19", true, Der.sequence(TRUE)),
				extension("2.5.29.15", true, SIGNS_CERTIFICATES));
	}

	/**
	 * Signs the certificate of a node or of a user.
	 * @param subject the name that tools show
	 * @param use {@link #FOR_CLIENTS} or {@link #FOR_SERVERS}
	 * @param names the alternative names, from {@link #alternativeName}
	 */
	X509Certificate issue(String subject, PublicKey key, String use, List<byte[]> names, Instant begin, Instant end) {
		return sign(name(subject), key, begin, end, extension("2.5.29.19", true, Der.sequence()),
				extension("2.5.29.15", true, SIGNS_DATA), extension("2.5.29.37", false, Der.sequence(Der.id(use))),
				extension("2.5.29.17", false, Der.sequence(names.toArray(byte[][]::new))));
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
				List.of(alternativeName(DNS_NAME, domain.getBytes(StandardCharsets.US_ASCII))), now.minus(CLOCKS),
				now.plus(lifetime));
	}

	/** The kind is {@link #DNS_NAME}, {@link #URI_NAME} or {@link #IP_ADDRESS}. */
	static byte[] alternativeName(int kind, byte[] name) {
		return Der.value(Der.IMPLICIT + kind, name);
	}

	private X509Certificate sign(byte[] subject, PublicKey key, Instant begin, Instant end, byte[]... extensions) {
		List<byte[]> all = new ArrayList<>(List.of(extensions));
		all.add(extension("2.5.29.14", false, Der.value(Der.OCTETS, keyId(key))));
		all.add(extension("2.5.29.35", false, Der.sequence(Der.value(Der.IMPLICIT, keyId(this.keys.getPublic())))));
		byte[] content = Der.sequence(Der.value(Der.EXPLICIT, Der.integer(BigInteger.TWO)),
				Der.integer(new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE)), ECDSA_WITH_SHA256, this.name,
				Der.sequence(Der.time(begin), Der.time(end)), subject, key.getEncoded(),
				Der.value(Der.EXPLICIT + 3, Der.sequence(all.toArray(byte[][]::new))));
		try {
			Signature signature = Signature.getInstance(DerivedKey.SIGNATURE);
			signature.initSign(this.keys.getPrivate());
			signature.update(content);
			byte[] signed = Der.sequence(content, ECDSA_WITH_SHA256,
					Der.value(Der.BITS, new byte[1], signature.sign()));
			return (X509Certificate) CertificateFactory.getInstance("X.509")
				.generateCertificate(new ByteArrayInputStream(signed));
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("This Java cannot sign a certificate", ex);
		}
	}

	private static byte[] extension(String id, boolean critical, byte[] value) {
		return Der.sequence(Der.id(id), critical ? TRUE : new byte[0], Der.value(Der.OCTETS, value));
	}

	private static byte[] name(String common) {
		byte[] text = common.substring(0, Math.min(common.length(), LONGEST_NAME)).getBytes(StandardCharsets.UTF_8);
		return Der.sequence(Der.value(Der.SET, Der.sequence(Der.id("2.5.4.3"), Der.value(Der.UTF8, text))));
	}

	private static byte[] keyId(PublicKey key) {
		return Arrays.copyOf(Sha256.newDigest().digest(key.getEncoded()), KEY_ID_BYTES);
	}

}
