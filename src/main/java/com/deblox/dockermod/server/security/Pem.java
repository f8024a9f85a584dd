package com.deblox.dockermod.server.security;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Reads and writes certificates and keys as
 * <a href="https://www.rfc-editor.org/rfc/rfc7468">PEM</a>.
 */
public final class Pem {

	private static final Pattern PUBLIC_KEY = Pattern
		.compile("-----BEGIN PUBLIC KEY-----([A-Za-z0-9+/=\\s]+)-----END PUBLIC KEY-----");

	private Pem() {
	}

	public static String of(List<X509Certificate> certificates) {
		try {
			StringBuilder text = new StringBuilder();
			for (X509Certificate certificate : certificates) {
				text.append(text("CERTIFICATE", certificate.getEncoded()));
			}
			return text.toString();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("This Java cannot write a certificate", ex);
		}
	}

	public static String of(Key key) {
		return text((key instanceof PrivateKey) ? "PRIVATE KEY" : "PUBLIC KEY", key.getEncoded());
	}

	private static String text(String type, byte[] content) {
		return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder(64, new byte[] { '\n' }).encodeToString(content)
				+ "\n-----END " + type + "-----\n";
	}

	/**
	 * Reads certificates, and returns none if the text is anything else.
	 */
	public static List<X509Certificate> certificates(String text) {
		try {
			return CertificateFactory.getInstance("X.509")
				.generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
				.stream()
				.map(X509Certificate.class::cast)
				.toList();
		}
		catch (GeneralSecurityException ex) {
			return List.of();
		}
	}

	/** Reads a public key of RSA or of an elliptic curve, or returns {@code null}. */
	public static @Nullable PublicKey publicKey(String text) {
		Matcher found = PUBLIC_KEY.matcher(text);
		if (!found.find()) {
			return null;
		}
		for (String algorithm : List.of("EC", "RSA")) {
			try {
				return KeyFactory.getInstance(algorithm)
					.generatePublic(new X509EncodedKeySpec(Base64.getMimeDecoder().decode(found.group(1))));
			}
			catch (GeneralSecurityException | IllegalArgumentException ex) {
				// the next algorithm may fit
			}
		}
		return null;
	}

}
