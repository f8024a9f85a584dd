package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.security.SignedTokens;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;
import tools.jackson.databind.JsonNode;

/**
 * Recognizes the nodes of a cluster by the fingerprint of its certificate authority (CA),
 * which a personal token contains. Any node answers for all, so the name in a node's
 * certificate does not matter.
 */
public final class ClusterTrust extends X509ExtendedTrustManager {

	private static final String FOREIGN = "its certificate comes from another cluster than the token, or from a new secret";

	private final Set<String> fingerprints;

	private final boolean orPublic;

	private ClusterTrust(Set<String> fingerprints, boolean orPublic) {
		this.fingerprints = fingerprints;
		this.orPublic = orPublic;
	}

	/** Trusts the nodes of a CA, and the servers that Java trusts. */
	static SSLContext orPublic(String fingerprint) {
		return context(new ClusterTrust(Set.of(fingerprint), true));
	}

	/** Trusts the nodes of these CAs under any name. */
	public static SSLContext anyName(List<X509Certificate> authorities) {
		return context(new ClusterTrust(authorities.stream()
			.map((authority) -> CertificateAuthority.fingerprint(authority.getPublicKey()))
			.collect(Collectors.toSet()), false));
	}

	/** Trusts the servers of these CAs under their names, as docker does. */
	public static SSLContext of(Collection<? extends Certificate> authorities) {
		return context(manager(authorities));
	}

	/**
	 * Reads the CA certificates in a node's response, which may have come in plain text.
	 * @param token the user's token, or {@code null}
	 * @param node the address that has answered
	 * @return the CA that the token names; all if it names none
	 */
	public static List<X509Certificate> authoritiesIn(JsonNode answer, @Nullable String token, NodeAddress node) {
		String named = (token != null) ? SignedTokens.authorityIn(token) : null;
		List<X509Certificate> found = Pem.certificates(answer.path("authority").asString(""))
			.stream()
			.filter((each) -> named == null || named.equals(CertificateAuthority.fingerprint(each.getPublicKey())))
			.toList();
		if (found.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "The server at " + node + " is no node for this token: "
					+ FOREIGN + ". Name another node with --node, or ask an administrator for a new token");
		}
		return found;
	}

	/**
	 * Reads a folder as docker reads {@code DOCKER_CERT_PATH}, with a client certificate.
	 */
	static SSLContext ofClient(Path folder, @Nullable Path cacert) {
		try {
			KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
			store.load(null, null);
			store.setKeyEntry("client", PemContent.load(folder.resolve("key.pem")).getPrivateKey(), new char[0],
					PemContent.load(folder.resolve("cert.pem")).getCertificates().toArray(Certificate[]::new));
			KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
			keys.init(store, new char[0]);
			return context(manager((cacert != null) ? PemContent.load(cacert).getCertificates() : null),
					keys.getKeyManagers());
		}
		catch (IOException | GeneralSecurityException | IllegalStateException ex) {
			throw new CommandException(ExitStatus.FAILED, "The certificates in " + folder + " cannot be read ("
					+ ex.getMessage() + "): create the context again", ex);
		}
	}

	private static SSLContext context(TrustManager manager, KeyManager... keys) {
		try {
			SSLContext context = SSLContext.getInstance("TLS");
			context.init(keys, new TrustManager[] { manager }, null);
			return context;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("This Java has no TLS", ex);
		}
	}

	/** With {@code null}, the manager trusts Java's default CAs. */
	private static X509ExtendedTrustManager manager(@Nullable Collection<? extends Certificate> authorities) {
		try {
			KeyStore trusted = null;
			if (authorities != null) {
				trusted = KeyStore.getInstance(KeyStore.getDefaultType());
				trusted.load(null, null);
				for (Certificate authority : authorities) {
					trusted.setCertificateEntry("authority-" + trusted.size(), authority);
				}
			}
			TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
			factory.init(trusted);
			return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException("This Java cannot check certificates", ex);
		}
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		if (this.orPublic && !CertificateAuthority.isNamedIn(chain[0])) {
			manager(null).checkServerTrusted(chain, type, socket);
		}
		else {
			checkServerTrusted(chain, type);
		}
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		checkServerTrusted(chain, type);
	}

	/** Java also checks that the certificate is for a server, and not for a client. */
	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
		X509Certificate authority = Arrays.stream(chain)
			.skip(1)
			.filter((each) -> this.fingerprints.contains(CertificateAuthority.fingerprint(each.getPublicKey())))
			.findFirst()
			.orElseThrow(ForeignCertificateException::new);
		manager(List.of(authority)).checkServerTrusted(chain, type);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		checkClientTrusted(chain, type);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		checkClientTrusted(chain, type);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
		throw new CertificateException("This command is no server");
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return new X509Certificate[0];
	}

	/** Whether a connection has failed because its server belongs to another cluster. */
	static boolean isForeign(@Nullable Throwable failure) {
		return failure instanceof ForeignCertificateException || (failure != null && isForeign(failure.getCause()));
	}

	/** No authority of the token has signed the certificate of a server. */
	private static final class ForeignCertificateException extends CertificateException {

		ForeignCertificateException() {
			super(FOREIGN);
		}

	}

}
