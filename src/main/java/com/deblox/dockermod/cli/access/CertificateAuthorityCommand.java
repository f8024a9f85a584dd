package com.deblox.dockermod.cli.access;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.ClusterTrust;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.security.SignedTokens;
import picocli.CommandLine.Command;

/**
 * {@code dockermod certificates cluster-ca}: prints the certificate of the cluster's
 * certificate authority (CA).
 */
@Command(name = "cluster-ca",
		description = "Prints the certificate of the cluster's certificate authority (CA), for --cacert, curl and browsers. "
				+ "With it, they trust port 2376 of all nodes.",
		footer = { "",
				"Save it with 'dockermod certificates cluster-ca >ca.pem'. With a personal token, the command checks that "
						+ "this is the CA that the token names." })
public final class CertificateAuthorityCommand implements Callable<Integer> {

	private final Invocation parent;

	public CertificateAuthorityCommand(Invocation parent) {
		this.parent = parent;
	}

	@Override
	public Integer call() {
		NodeAddress address = this.parent.options.address(this.parent.environment());
		String token = address.isSocket() ? null : this.parent.options.token(this.parent.environment());
		// over a network, the command's own client would send the token
		try (NodeClient node = address.isSocket() ? this.parent.node()
				: new NodeClient(address, this.parent.options.dialer(this.parent.environment(), token), null,
						this.parent.options.closedSocket(this.parent.environment()))) {
			List<X509Certificate> authorities = ClusterTrust
				.authoritiesIn(node.get(DockerPath.of("cluster", "authority")), token, address);
			this.parent.out().printNow(Pem.of(authorities).strip());
		}
		if (address.isExposed() && (token == null || SignedTokens.authorityIn(token) == null)) {
			this.parent.err()
				.printNow("This certificate came in plain text, so the network can have changed it. To be sure, "
						+ "run this command on a node's host, or with a personal token.");
		}
		return ExitStatus.SUCCESS;
	}

}
