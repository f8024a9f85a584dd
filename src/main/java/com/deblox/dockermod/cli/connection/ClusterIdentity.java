package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import com.deblox.dockermod.base.docker.Dialer;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.formats.IntendedCluster;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * What a server says about its cluster, to anybody.
 *
 * @param name the name of the cluster; empty if no node has answered
 * @param authorities the fingerprints of its CA, which tell two clusters of one name
 * apart; none if it has no secret
 * @param status the status of the response
 */
record ClusterIdentity(String name, List<String> authorities, int status) {

	private static final int MAX_BODY = 64 * 1024;

	/** Another server than the command's own node must not hold it up for long. */
	private static final Duration PROBE_TIME = Duration.ofSeconds(10);

	static ClusterIdentity of(EngineResponse response, InputStream body) throws IOException {
		String pem;
		try {
			pem = CliJson.read(body.readNBytes(MAX_BODY)).path("authority").asString("");
		}
		catch (JacksonException ex) {
			pem = "";
		}
		return new ClusterIdentity(CliJson.printable(Objects.toString(response.header(IntendedCluster.HEADER), "")),
				fingerprints(pem), response.status());
	}

	static List<String> fingerprints(String pem) {
		return Pem.certificates(pem)
			.stream()
			.map((each) -> CertificateAuthority.fingerprint(each.getPublicKey()))
			.toList();
	}

	/** Asks without a token. Returns {@code null} if nothing answers. */
	static @Nullable ClusterIdentity probe(NodeAddress address, Supplier<Dialer> dialer) {
		try (NodeClient client = new NodeClient(address, dialer.get(), null)) {
			return client.identify(PROBE_TIME);
		}
		catch (CommandException ex) {
			return null;
		}
	}

	boolean isNode() {
		return !this.name.isEmpty();
	}

	boolean isSame(ClusterIdentity other) {
		boolean namesFit = this.name.isEmpty() || other.name.isEmpty() || this.name.equals(other.name);
		return namesFit && (this.authorities.equals(other.authorities)
				|| !Collections.disjoint(this.authorities, other.authorities));
	}

}
