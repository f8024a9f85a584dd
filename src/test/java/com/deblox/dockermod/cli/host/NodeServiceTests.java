package com.deblox.dockermod.cli.host;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.Map;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NodeService}, with a fake systemctl.
 */
class NodeServiceTests {

	@TempDir
	private Path bin;

	@Test
	void restartWhenSystemctlWarnsSucceeds() throws IOException {
		NodeService service = service("echo 'Warning: The unit file changed on disk.' >&2");
		assertThatCode(service::restart).doesNotThrowAnyException();
	}

	@Test
	void restartWhenSystemctlFailsThrowsException() throws IOException {
		NodeService service = service("exit 1");
		assertThatExceptionOfType(CommandException.class).isThrownBy(service::restart)
			.withMessageContaining("did not restart (systemctl printed no reason)");
	}

	@Test
	void isStartedInComparesFolder() throws IOException {
		NodeService service = service("echo /etc/dockermod");
		assertThat(service.isStartedIn(new ClusterFolder(Path.of("/etc/dockermod/")))).isTrue();
		assertThat(service.isStartedIn(new ClusterFolder(this.bin))).isFalse();
	}

	@Test
	void isStartedInWithoutSystemdReturnsFalse() {
		NodeService service = new NodeService(environment());
		assertThat(service.isStartedIn(new ClusterFolder(Path.of("/etc/dockermod")))).isFalse();
	}

	private NodeService service(String does) throws IOException {
		Path systemctl = Files.writeString(this.bin.resolve("systemctl"), "#!/bin/sh\n" + does + "\n");
		Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwxr-xr-x"));
		return new NodeService(environment());
	}

	private CliEnvironment environment() {
		return new CliEnvironment(Map.of("PATH", this.bin.toString()), InputStream.nullInputStream(),
				new ByteArrayOutputStream(), new ByteArrayOutputStream(), false, Path.of("/nonexistent"),
				Clock.systemUTC());
	}

}
