package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A user works with the docker command and a client certificate, at port 2376 of each
 * node.
 */
class PersonalCertificatesLabTests extends LabTests {

	@TempDir
	private Path folder;

	@AfterEach
	void revoke() {
		Person.revokeAll(node1);
	}

	@Test
	void contextWhenCopiedWorksAtEachNodeUntilRevoked() throws IOException {
		Path token = Files.writeString(this.folder.resolve("token"),
				Person.of(node1, this.folder, "certified", "user").token());
		Path made = this.folder.resolve("made");
		Dockermod context = Dockermod.run(node2, "context", "cluster", "--token-file", token.toString(),
				"--docker-config", made.toString());
		assertThat(context.out()).as(context.err()).contains(node2.address() + ":2376");
		Path config = Files.move(made, this.folder.resolve("copy"));
		assertThat(docker(config, "--context cluster run -d --name kept --stop-signal KILL busybox sleep 600").exit())
			.isZero();
		Path files = config.resolve("contexts/tls/" + Sha256.hex("cluster") + "/docker");
		for (LabNode node : lab.nodes()) {
			String docker = "docker --tlsverify -H tcp://" + node.address() + ":2376";
			// cat ends only if the end of its input arrives
			Docker streams = Docker.other("", "env", "DOCKER_CERT_PATH=" + files, "sh", "-ec",
					"echo from-input | " + docker + " exec -i kept cat; " + docker + " cp " + token + " kept:/copy; "
							+ docker + " cp kept:/copy - | tar -xO | cmp - " + token);
			assertThat(streams).isEqualTo(new Docker(0, "from-input\n"));
		}
		CompletableFuture<Docker> session = CompletableFuture
			.supplyAsync(() -> docker(config, "--context cluster exec kept sleep 599"), Thread::startVirtualThread);
		await(30).until(() -> node1.send("GET", "/containers/kept/top").text().contains("599"));
		node3.send("DELETE", "/cluster/tokens/certified");
		assertThat(session).succeedsWithin(Duration.ofSeconds(30));
		assertThat(docker(config, "--context cluster ps").output()).contains("This token of certified was revoked");
	}

	private static Docker docker(Path config, String words) {
		return Docker.other("", ("env -u DOCKER_HOST docker --config " + config + " " + words).split(" ", -1));
	}

}
