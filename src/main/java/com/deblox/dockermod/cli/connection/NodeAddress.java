package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.time.Duration;

import javax.net.ssl.SSLContext;

import com.deblox.dockermod.base.docker.Dialer;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.server.security.SignedTokens;
import org.jspecify.annotations.Nullable;

/**
 * The address of a node's HTTP API.
 *
 * @param uri {@code http://host:port}, {@code https://host:port}, {@code unix:///path} or
 * {@code ssh://user@host:port/path}
 */
public record NodeAddress(URI uri) {

	/** The default path of a node's unix socket. */
	public static final String SOCKET = CliEnvironment.SOCKET;

	private static final int DEFAULT_PORT = 8080;

	/** A node creates its certificate at the first handshake. */
	private static final Duration TLS_TIMEOUT = Duration.ofSeconds(10);

	/**
	 * Parses an address. {@code option} names the option or variable that it came from,
	 * for the error message.
	 */
	public static NodeAddress parse(String text, String option) {
		try {
			URI uri = new URI(text);
			boolean unix = "unix".equals(uri.getScheme()) && uri.getPath() != null && uri.getPath().startsWith("/");
			boolean http = ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme())) && uri.getHost() != null
					&& uri.getUserInfo() == null && (uri.getRawPath().isEmpty() || uri.getRawPath().equals("/"));
			if (unix || http || SshConnection.isAddress(uri)) {
				return new NodeAddress(uri);
			}
		}
		catch (URISyntaxException ex) {
			// reported below
		}
		throw new CommandException(ExitStatus.USAGE, option + " is '" + text
				+ "': use http://host:8080, https://host:2376, ssh://user@host or unix:///path");
	}

	public static NodeAddress unix(Path socket) {
		return new NodeAddress(URI.create("unix://" + socket));
	}

	public boolean isUnix() {
		return "unix".equals(this.uri.getScheme());
	}

	public boolean isSsh() {
		return "ssh".equals(this.uri.getScheme());
	}

	/** Whether requests arrive at the node's unix socket, which needs no token. */
	public boolean isSocket() {
		return isUnix() || isSsh();
	}

	/** Whether the network can read and change the requests. */
	public boolean isExposed() {
		return !isSocket() && !isTls() && !isLocal();
	}

	/** This address as the docker command writes it. */
	public String dockerHost() {
		if (isSsh()) {
			return "ssh://" + this.uri.getRawAuthority() + SshConnection.socket(this.uri);
		}
		return isUnix() ? toString() : "tcp://" + hostAndPort();
	}

	public boolean isTls() {
		return "https".equals(this.uri.getScheme());
	}

	/** Whether the address certainly belongs to this host. */
	public boolean isLocal() {
		return isSocket() ? isUnix() : this.uri.getHost().startsWith("127.") || this.uri.getHost().equals("localhost")
				|| this.uri.getHost().equals("[::1]");
	}

	/** The value of the {@code Host} header, and of Docker's {@code tcp://} addresses. */
	public String hostAndPort() {
		return isSocket() ? "localhost" : this.uri.getHost() + ":" + port();
	}

	private int port() {
		return (this.uri.getPort() > 0) ? this.uri.getPort() : DEFAULT_PORT;
	}

	/** Returns this address with the host of another one. */
	public NodeAddress at(NodeAddress other) {
		return new NodeAddress(URI.create(this.uri.getScheme() + "://" + other.uri.getHost() + ":" + port()));
	}

	/** With {@code null}, TLS trusts the same CAs as Java. */
	public Dialer dialer(@Nullable Path cacert) {
		return dialer(cacert, null);
	}

	/** Also connects to {@code ssh://}, which needs a program of this machine. */
	Dialer dialer(CliEnvironment environment, @Nullable Path cacert, @Nullable String token) {
		return isSsh() ? () -> SshConnection.open(this.uri, environment) : dialer(cacert, token);
	}

	/**
	 * Without {@code cacert}, TLS trusts Java's default CAs, and the one that the token
	 * names.
	 */
	public Dialer dialer(@Nullable Path cacert, @Nullable String token) {
		if (isUnix()) {
			return Dialer.unix(this.uri.getPath());
		}
		return isTls() ? tlsDialer(sslContext(cacert, token))
				: Dialer.anyAddress(this.uri.getHost(), port(), null, Dialer.TIMEOUT);
	}

	public Dialer tlsDialer(SSLContext trust) {
		return Dialer.anyAddress(this.uri.getHost(), port(), trust, TLS_TIMEOUT);
	}

	private static SSLContext sslContext(@Nullable Path cacert, @Nullable String token) {
		try {
			if (cacert == null) {
				String authority = (token != null) ? SignedTokens.authorityIn(token) : null;
				return (authority != null) ? ClusterTrust.orPublic(authority) : SSLContext.getDefault();
			}
			try (InputStream in = Files.newInputStream(cacert)) {
				return ClusterTrust.of(CertificateFactory.getInstance("X.509").generateCertificates(in));
			}
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new CommandException(ExitStatus.USAGE,
					"--cacert is " + cacert + ", which contains no readable certificates: name a PEM file", ex);
		}
	}

	@Override
	public String toString() {
		return this.uri.toString();
	}

}
