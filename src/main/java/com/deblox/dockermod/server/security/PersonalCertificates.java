package com.deblox.dockermod.server.security;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.server.web.BadRequests;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * Issues and reads personal client certificates. A certificate has the same contents as
 * the token that requested it, and comes from the same secret. So it is valid as long as
 * the token, and no node stores it. Thread-safe.
 */
public final class PersonalCertificates {

	/**
	 * The prefix of the alternative name. The id, the time of issue and the caller
	 * follow.
	 */
	private static final String PERSON = "urn:dockermod:person:";

	private static final int LEAST_RSA_BITS = 2048;

	private static final int MOST_RSA_BITS = 8192;

	private static final Set<Integer> CURVE_BITS = Set.of(256, 384, 521);

	private final ClusterSecret secret;

	private final SignedTokens tokens;

	PersonalCertificates(ClusterSecret secret, SignedTokens tokens) {
		this.secret = secret;
		this.tokens = tokens;
	}

	/**
	 * Returns the CAs that clients should trust.
	 * @return one, or two while the secret is replaced
	 * @throws EngineException if the cluster has no secret
	 */
	public List<CertificateAuthority> authorities() {
		if (!this.secret.isSet()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"This node has no secret, so it is no certificate authority: set " + SecurityProperties.SECRET_FILE
							+ " on all nodes, as 'dockermod cluster create' does");
		}
		return this.secret.authorities();
	}

	/**
	 * Issues a certificate to the client of a request.
	 * @param publicKey the client's key, as PEM
	 * @throws EngineException if the client has no personal token, or the key is wrong
	 */
	public X509Certificate issue(HttpServletRequest request, String publicKey) {
		SignedToken token = CurrentCaller.token(request);
		CertificateAuthority authority = authorityOf(request);
		if (token == null || authority == null) {
			throw new EngineException(ErrorCode.FORBIDDEN, null, "A certificate needs a personal token, and this "
					+ "request has none: 'dockermod token create' issues one, also for an administrator");
		}
		return issue(token, key(publicKey), authority);
	}

	static X509Certificate issue(SignedToken token, PublicKey key, CertificateAuthority authority) {
		String name = PERSON + Stream.of(token.id(), token.issued().toString(), token.caller().toText())
			.map((part) -> URLEncoder.encode(part, StandardCharsets.UTF_8))
			.collect(Collectors.joining(":"));
		return authority.issue(token.caller().name(), key, CertificateAuthority.FOR_CLIENTS,
				List.of(new CertificateAuthority.AlternativeName(CertificateAuthority.URI_NAME,
						name.getBytes(StandardCharsets.US_ASCII))),
				token.issued().minus(CertificateAuthority.CLOCKS), token.expires());
	}

	private static PublicKey key(String text) {
		PublicKey key = Pem.publicKey(text);
		if (key instanceof ECPublicKey curve && CURVE_BITS.contains(curve.getParams().getOrder().bitLength())) {
			return key;
		}
		if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() >= LEAST_RSA_BITS
				&& rsa.getModulus().bitLength() <= MOST_RSA_BITS) {
			return key;
		}
		throw BadRequests.badRequest("The field \"publicKey\" has no usable key: send what 'openssl pkey -pubout' "
				+ "prints, for a key of P-256, P-384, P-521, or RSA with 2048 to 8192 bits");
	}

	/**
	 * Finds the CA of the secret that the client's personal token or certificate depends
	 * on.
	 * @return the CA, or {@code null} if the client has sent neither
	 */
	public @Nullable CertificateAuthority authorityOf(HttpServletRequest request) {
		if (CurrentCaller.token(request) == null || CurrentCaller.session(request) != null) {
			return null;
		}
		byte[] token = Credentials.of(request);
		if (token != null) {
			return this.tokens.authorityOf(token);
		}
		X509Certificate[] chain = CallerCertificates.sentWith(request);
		return (chain != null) ? this.secret.authorityOf(chain[0]) : null;
	}

	/**
	 * Reads a certificate without verifying its signature.
	 * @return its contents, or {@code null} if it is not a personal certificate
	 */
	public static @Nullable SignedToken read(X509Certificate certificate) {
		try {
			for (List<?> name : Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(),
					List.<List<?>>of())) {
				if (name.get(0).equals(CertificateAuthority.URI_NAME) && name.get(1) instanceof String uri
						&& uri.startsWith(PERSON)) {
					List<String> parts = Arrays.stream(uri.substring(PERSON.length()).split(":", -1))
						.map((part) -> URLDecoder.decode(part, StandardCharsets.UTF_8))
						.toList();
					return new SignedToken(parts.get(0), Caller.parse(parts.get(2)), Instant.parse(parts.get(1)),
							certificate.getNotAfter().toInstant());
				}
			}
			return null;
		}
		catch (CertificateParsingException | IllegalArgumentException | IndexOutOfBoundsException
				| DateTimeException ex) {
			return null;
		}
	}

}
