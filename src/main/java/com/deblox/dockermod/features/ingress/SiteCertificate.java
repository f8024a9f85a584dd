package com.deblox.dockermod.features.ingress;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

import com.deblox.dockermod.base.outgoing.PemBlocks;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.web.BadRequests;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * A certificate with its private key. Other versions read the names of the components.
 *
 * @param source {@link #ACME}, {@link #CLUSTER} or {@link #OWN}
 * @param names its domains, which can start with {@code *.}
 * @param begin the start of its validity, in seconds since 1970
 * @param chain the certificate and those of its issuers, as PEM
 */
record SiteCertificate(String source, List<String> names, long begin, long end, String chain, String key) {

	static final String ACME = "acme";

	static final String CLUSTER = "cluster";

	static final String OWN = "own";

	private static final Integer DNS_NAME = 2;

	private static final Integer IP_ADDRESS = 7;

	private static final Duration LONGEST_WARNING = Duration.ofDays(21);

	/**
	 * Reads an administrator's certificate.
	 * @throws IngressException if a proxy could not use it
	 */
	static SiteCertificate parse(String chain, String key, Instant now) {
		List<X509Certificate> certificates = Pem.certificates(String.join("\n", PemBlocks.certificates(chain)));
		if (certificates.isEmpty()) {
			throw new IngressException("The certificate cannot be read",
					"send it as PEM, followed by those of its issuers");
		}
		SiteCertificate parsed = of(OWN, certificates, privateKey(key));
		for (X509Certificate issuer : certificates.subList(1, certificates.size())) {
			if (!issuer.equals(certificates.getFirst())
					&& certificates.stream().noneMatch((other) -> !other.equals(issuer) && hasSigned(issuer, other))) {
				throw new IngressException(
						"The certificate of " + BadRequests.shown(issuer.getSubjectX500Principal().getName())
								+ " has signed none of the others",
						"send the chain that your CA gave you with the certificate");
			}
		}
		if (parsed.hasEnded(now) || now.getEpochSecond() < parsed.begin) {
			throw new IngressException("The certificate is valid from " + Instant.ofEpochSecond(parsed.begin) + " to "
					+ Instant.ofEpochSecond(parsed.end), "send one that is valid now");
		}
		return parsed;
	}

	private static boolean hasSigned(X509Certificate issuer, X509Certificate other) {
		try {
			other.verify(issuer.getPublicKey());
			return true;
		}
		catch (GeneralSecurityException ex) {
			return false;
		}
	}

	static PrivateKey privateKey(String pem) {
		try {
			return Objects.requireNonNull(Objects.requireNonNull(PemContent.of(pem)).getPrivateKey());
		}
		catch (RuntimeException ex) {
			// its message could quote the key
			throw new IngressException("The private key cannot be read", "send it as PEM, without a password");
		}
	}

	static SiteCertificate of(String source, List<X509Certificate> chain, PrivateKey key) {
		X509Certificate first = chain.getFirst();
		if (!fits(key, first)) {
			throw new IngressException("The key does not belong to the first certificate",
					"send its RSA or ECDSA key, and put the certificates of the issuers last");
		}
		List<String> names = namesOf(first);
		if (names.isEmpty()) {
			throw new IngressException("The certificate names no domain", "use one with a subject alternative name");
		}
		return new SiteCertificate(source, names, first.getNotBefore().toInstant().getEpochSecond(),
				first.getNotAfter().toInstant().getEpochSecond(), Pem.of(chain), Pem.of(key));
	}

	private static boolean fits(PrivateKey key, X509Certificate certificate) {
		try {
			Signature signature = Signature
				.getInstance(key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA");
			signature.initSign(key);
			byte[] signed = signature.sign();
			signature.initVerify(certificate.getPublicKey());
			return signature.verify(signed);
		}
		catch (GeneralSecurityException ex) {
			return false;
		}
	}

	private static List<String> namesOf(X509Certificate certificate) {
		try {
			return Stream.ofNullable(certificate.getSubjectAlternativeNames())
				.flatMap(Collection::stream)
				.filter((name) -> DNS_NAME.equals(name.getFirst()))
				.map((name) -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
				.filter(Grant::isName)
				.toList();
		}
		catch (CertificateParsingException ex) {
			return List.of();
		}
	}

	/**
	 * Of several certificates for a name, Traefik serves the one with the greatest such
	 * text: its common name and its alternative names, sorted.
	 */
	String rank() {
		X509Certificate first = Pem.certificates(this.chain).getFirst();
		try {
			List<String> common = new LdapName(first.getSubjectX500Principal().getName()).getRdns()
				.stream()
				.filter((part) -> part.getType().equals("CN"))
				.map((part) -> String.valueOf(part.getValue()).toLowerCase(Locale.ROOT))
				.toList();
			Stream<String> others = Stream.ofNullable(first.getSubjectAlternativeNames())
				.flatMap(Collection::stream)
				.filter((name) -> DNS_NAME.equals(name.getFirst()) || IP_ADDRESS.equals(name.getFirst()))
				.map((name) -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT));
			return Stream.concat(common.stream(), others).distinct().sorted().collect(Collectors.joining(","));
		}
		catch (InvalidNameException | CertificateParsingException ex) {
			return "";
		}
	}

	boolean covers(String domain) {
		return this.names.contains(domain) || this.names.contains("*" + domain.substring(domain.indexOf('.')));
	}

	boolean hasEnded(Instant now) {
		return now.getEpochSecond() >= this.end;
	}

	/** Whether the last third of its lifetime has begun. */
	boolean isDue(Instant now) {
		return this.end - now.getEpochSecond() <= (this.end - this.begin) / 3;
	}

	boolean isNearEnd(Instant now) {
		return now.getEpochSecond() >= warningTime();
	}

	/** Returns when half of the time for the renewal is over. */
	long warningTime() {
		return this.end - Math.min((this.end - this.begin) / 6, LONGEST_WARNING.toSeconds());
	}

	@Override
	public String toString() {
		return "SiteCertificate" + this.names;
	}
}
