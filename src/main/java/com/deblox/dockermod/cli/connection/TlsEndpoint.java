package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A node's TLS port with a certificate from the cluster's CA, under a host name that the
 * docker command accepts. The search for it sends no token.
 *
 * @param trust trusts that CA
 */
public record TlsEndpoint(NodeAddress address, SSLContext trust) {

	/**
	 * Finds the TLS port of a node.
	 * @param node the address that the user has named, which must not be a unix socket
	 * @param cacert the certificates that the user has named, or {@code null}
	 * @param token the user's personal token
	 * @param warn gets the reason if a node with a plain address has no such port
	 * @return the port, or {@code null} if the context must use the named address
	 */
	public static @Nullable TlsEndpoint find(NodeAddress node, @Nullable Path cacert, String token,
			Consumer<String> warn) {
		JsonNode answer;
		try (NodeClient client = new NodeClient(node, node.dialer(cacert, token), null)) {
			answer = client.get(DockerPath.of("cluster", "authority"));
		}
		catch (CommandException ex) {
			boolean silent = ex.status() == ExitStatus.NO_NODE;
			if (node.isTls() && silent && cacert == null) {
				throw ex;
			}
			return none(node, warn,
					silent ? "No node answers at " + node : "The node at " + node + " issues no certificates");
		}
		List<X509Certificate> authorities = ClusterTrust.authoritiesIn(answer, token, node);
		if (node.isTls() && failure(node, ClusterTrust.anyName(authorities)) != null) {
			// the node has a certificate of its own there, from server.ssl
			return null;
		}
		if (!answer.path("url").isString()) {
			return none(node, warn, "The node at " + node + " has no port with TLS ('dockermod doctor' may tell why)");
		}
		return choose(node, NodeAddress.parse(CliJson.text(answer, "url"), "The node's address for TLS"),
				ClusterTrust.of(authorities), warn);
	}

	/** Prefers the host that the user has named to the node's own address. */
	private static @Nullable TlsEndpoint choose(NodeAddress node, NodeAddress own, SSLContext trust,
			Consumer<String> warn) {
		if (!own.isTls()) {
			return none(node, warn, "The node at " + node + " names " + own + " as its port with TLS");
		}
		NodeAddress named = node.isTls() ? node : own.at(node);

		IOException failure = failure(named, trust);
		if (failure == null) {
			return new TlsEndpoint(named, trust);
		}
		// the certificate may lack the name, and a node on this host is not on loopback
		if (!own.equals(named) && failure(own, trust) == null) {
			return new TlsEndpoint(own, trust);
		}
		String problem = (failure instanceof SSLException)
				? "The certificate at " + named + " does not fit (" + failure.getMessage()
						+ "): add the name to dockermod.tls.names on that node"
				: "No node answers at " + named + " (" + failure.getMessage() + "): let this port through the firewall";
		if (node.isTls()) {
			throw new CommandException(ExitStatus.FAILED, problem, failure);
		}
		return none(node, warn, problem);
	}

	private static @Nullable TlsEndpoint none(NodeAddress node, Consumer<String> warn, String reason) {
		if (!node.isTls()) {
			warn.accept(reason + ". So this context gets no certificate, and sends the token in plain text.");
		}
		return null;
	}

	private static @Nullable IOException failure(NodeAddress address, SSLContext trust) {
		try {
			address.tlsDialer(trust).dial().close();
			return null;
		}
		catch (IOException ex) {
			return ex;
		}
	}

	/** Returns a client that sends the token only to a node of the cluster. */
	public NodeClient client(@Nullable String token) {
		return new NodeClient(this.address, this.address.tlsDialer(this.trust), token);
	}

}
