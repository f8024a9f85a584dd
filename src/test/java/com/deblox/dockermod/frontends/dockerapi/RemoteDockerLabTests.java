package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.SshServer;
import com.deblox.dockermod.server.security.TestAuthority;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The docker command with BuildKit and compose, on another machine than the node.
 * BuildKit sends no token, so it needs a client certificate or ssh.
 */
class RemoteDockerLabTests extends LabTests {

	private static final Path CLIENTS = Path.of("src", "test", "resources", "clients").toAbsolutePath();

	@TempDir
	private Path folder;

	@Test
	@Tag("release-variants")
	void dockerWhenCallerHasCertificateBuildsAndComposes() {
		Path authority = this.folder.resolve("callers.pem");
		Path nodes = this.folder.resolve("ca.pem");
		new TestAuthority("CN=nodes").write(nodes)
			.issue("CN=node", KeyPurposeId.id_kp_serverAuth)
			.write(file("node.pem"), file("node.key"));
		new TestAuthority("CN=callers").write(authority)
			.issue("CN=alice", KeyPurposeId.id_kp_clientAuth)
			.write(file("cert.pem"), file("key.pem"));
		breaks("stop", "node1");
		lab.run("start", "node1", "--no-wait", "--server.ssl.certificate=" + file("node.pem"),
				"--server.ssl.certificate-private-key=" + file("node.key"),
				"--dockermod.security.client-ca=" + authority);
		try {
			assertWorks("host=tcp://host-a:8080,ca=" + nodes + ",cert=" + file("cert.pem") + ",key=" + file("key.pem"));
			assertThat(lab.run("logs", "node1")).contains("who=\"CN=alice\"");
		}
		finally {
			lab.run("stop", "node1");
		}
	}

	@Test
	void dockerWhenConnectedBySshBuildsAndComposes() throws IOException, InterruptedException {
		Path key = SshServer.createKey(this.folder);
		SshServer server = SshServer.start("node1", key);
		try {
			assertWorks("host=ssh://root@host-a/run/dockermod/docker.sock", key.toString());
		}
		finally {
			server.stop();
		}
	}

	private static void assertWorks(String... endpoint) {
		List<String> command = new ArrayList<>(List.of("shell", "node2", "bash",
				CLIENTS.resolve("docker/remote.sh").toString(), CLIENTS.resolve("compose/remote").toString()));
		command.addAll(List.of(endpoint));
		assertThat(lab.run(command.toArray(String[]::new)).lines())
			.contains("hello from another machine", "and by standard input")
			.filteredOn("hello from another machine"::equals)
			.hasSize(2);
	}

	private Path file(String name) {
		return this.folder.resolve(name);
	}

}
