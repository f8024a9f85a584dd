package com.deblox.dockermod.base.outgoing;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

import org.jspecify.annotations.Nullable;

/**
 * The certificate authorities of Java, of the host and of {@code SSL_CERT_FILE}. The
 * package and the image have their own Java, which does not read the host's.
 */
public final class HostTrust {

	/** The bundles of Debian, of Red Hat and of SUSE. */
	static final List<Path> BUNDLES = List.of(Path.of("/etc/ssl/certs/ca-certificates.crt"),
			Path.of("/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"), Path.of("/etc/ssl/ca-bundle.pem"));

	private static final int MOST_BYTES = 4 * 1024 * 1024;

	private HostTrust() {
	}

	static SSLContext load(Map<String, String> environment, List<Path> bundles) throws OutgoingException {
		try {
			// an administrator who names Java's stores has chosen what counts
			if (System.getProperty("javax.net.ssl.trustStore") != null
					|| System.getProperty("javax.net.ssl.keyStore") != null) {
				return SSLContext.getDefault();
			}
			Set<Certificate> authorities = inFiles(environment, bundles);
			authorities.addAll(List.of(((X509TrustManager) managers(null)[0]).getAcceptedIssuers()));
			KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
			store.load(null, null);
			for (Certificate authority : authorities) {
				store.setCertificateEntry(String.valueOf(store.size()), authority);
			}
			SSLContext context = SSLContext.getInstance("TLS");
			context.init(null, managers(store), null);
			return context;
		}
		catch (OutgoingException ex) {
			throw ex;
		}
		catch (GeneralSecurityException | IOException ex) {
			throw new OutgoingException(OutgoingException.Kind.TLS, "Java cannot load its certificates: " + ex);
		}
	}

	/**
	 * Returns those of the host and of {@code SSL_CERT_FILE}, for a program in a
	 * container.
	 */
	public static List<X509Certificate> ofHost(Map<String, String> environment) throws OutgoingException {
		return inFiles(environment, BUNDLES).stream().map(X509Certificate.class::cast).toList();
	}

	private static Set<Certificate> inFiles(Map<String, String> environment, List<Path> bundles)
			throws OutgoingException {
		Set<Certificate> authorities = new HashSet<>(named(environment.getOrDefault("SSL_CERT_FILE", "")));
		bundles.forEach((bundle) -> authorities.addAll(read(bundle)));
		return authorities;
	}

	private static TrustManager[] managers(@Nullable KeyStore store) throws GeneralSecurityException {
		TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		factory.init(store);
		return factory.getTrustManagers();
	}

	private static List<Certificate> named(String file) throws OutgoingException {
		if (file.isBlank()) {
			return List.of();
		}
		List<Certificate> certificates = read(Path.of(file));
		if (certificates.isEmpty()) {
			throw new OutgoingException(OutgoingException.Kind.TLS,
					"SSL_CERT_FILE is " + file + ", in which the node can read no PEM certificate");
		}
		return certificates;
	}

	private static List<Certificate> read(Path file) {
		// a pipe would block
		if (!Files.isRegularFile(file)) {
			return List.of();
		}
		try (InputStream in = Files.newInputStream(file)) {
			return PemBlocks.certificates(new String(in.readNBytes(MOST_BYTES), StandardCharsets.ISO_8859_1))
				.stream()
				.<Certificate>flatMap((block) -> parse(block).stream())
				.toList();
		}
		catch (IOException ex) {
			return List.of();
		}
	}

	/** One certificate that Java does not understand must not cost the others. */
	private static List<Certificate> parse(String block) {
		try {
			return List.of(CertificateFactory.getInstance("X.509")
				.generateCertificate(new ByteArrayInputStream(block.getBytes(StandardCharsets.ISO_8859_1))));
		}
		catch (CertificateException ex) {
			return List.of();
		}
	}

}
