package com.deblox.dockermod.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** The sshd of a host in the lab, which lets root in with one key. */
public final class SshServer {

	private static final Path SCRIPT = Path.of("src/test/resources/clients/docker/sshd.sh").toAbsolutePath();

	private final Process process;

	private SshServer(Process process) {
		this.process = process;
	}

	/** Creates a key without a passphrase, and returns the file of its private part. */
	public static Path createKey(Path folder) {
		Path key = folder.resolve("id");
		Lab.execute(List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString()));
		return key;
	}

	/** Returns before the server listens. Its log is beside the key. */
	public static SshServer start(String node, Path key) throws IOException {
		return new SshServer(
				new ProcessBuilder("script/cluster", "shell", node, "bash", SCRIPT.toString(), key + ".pub")
					.redirectErrorStream(true)
					.redirectOutput(key.resolveSibling("sshd-" + node + ".log").toFile())
					.start());
	}

	public void stop() throws IOException, InterruptedException {
		this.process.getOutputStream().close();
		assertThat(this.process.waitFor(Duration.ofSeconds(30))).isTrue();
	}

}
