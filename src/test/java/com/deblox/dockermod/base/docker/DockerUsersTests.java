package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests that the permissions of the socket decide, as for the docker command.
 */
@EnabledOnOs(OS.LINUX)
class DockerUsersTests {

	/** On each Debian: a user with a group of the same number. */
	private static final int DAEMON = 1;

	private static final int NOBODY = 65534;

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "rw-rw----, 0, 1, true", "rw-r-----, 0, 1, false", "rw-rw----, 0, 2, false", "rw-------, 1, 2, true",
			"r--------, 1, 2, false", "rw-rw-rw-, 0, 0, true" })
	void includeFollowsTheSocket(String rights, int owner, int group, boolean expected) throws IOException {
		assumeTrue(Files.isWritable(Path.of("/etc/passwd")), "only root can give files away");
		Path socket = Files.createFile(this.folder.resolve("docker.sock"));
		Files.setAttribute(socket, "unix:uid", owner);
		Files.setAttribute(socket, "unix:gid", group);
		Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString(rights));
		DockerUsers users = users("unix://" + socket);
		assertThat(users.mayUseDocker(DAEMON)).isEqualTo(expected);
		assertThat(users.mayUseDocker(NOBODY)).isEqualTo(rights.endsWith("w-"));
		assertThat(users.mayUseDocker(0)).isTrue();
	}

	@Test
	void includeWhenDaemonIsElsewhereIsOnlyRootAndTheNode() throws IOException {
		DockerUsers users = users("tcp://127.0.0.1:2376");
		assertThat(users.mayUseDocker(0)).isTrue();
		assertThat(users.mayUseDocker(((Number) Files.getAttribute(Path.of("/proc/self"), "unix:uid")).longValue()))
			.isTrue();
		assertThat(users.mayUseDocker(NOBODY)).isFalse();
	}

	@Test
	void includeWhenThereIsNoSocketIsFalse() {
		assertThat(users("unix://" + this.folder.resolve("missing")).mayUseDocker(NOBODY)).isFalse();
	}

	@Test
	void describeNamesUsersThatThisHostKnows() {
		DockerUsers users = users("unix:///var/run/docker.sock");
		assertThat(users.describe(NOBODY)).isEqualTo("nobody (65534)");
		assertThat(users.describe(4_000_000_000L)).isEqualTo("4000000000");
	}

	private static DockerUsers users(String docker) {
		return new DockerUsers(URI.create(docker), Clock.systemUTC());
	}

}
