package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class SocketAccessTests {

	private static final String SOCKET = "unix:///nonexistent/docker.sock";

	@Test
	void downWhenUserMayNotOpenSocketNamesUserAndFix() {
		assertThat(down("Permission denied")).startsWith("The Docker engine of node1 cannot be reached at " + SOCKET)
			.contains("the user " + SocketAccess.user() + " may not open this socket",
					"sudo usermod -aG docker " + SocketAccess.user(), "start the node again")
			.doesNotContain("Is dockerd running?");
	}

	@Test
	void downForOtherReasonsAsksForDockerd() {
		assertThat(down("No such file or directory")).endsWith(": No such file or directory. Is dockerd running?");
		assertThat(down("Connection refused")).endsWith(": Connection refused. Is dockerd running?");
	}

	@Test
	void fixWhenNoGroupMayOpenSocketCreatesGroup(@TempDir Path folder) throws IOException {
		Path socket = Files.createFile(folder.resolve("docker.sock"),
				PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
		assertThat(SocketAccess.fix(socket, "anna"))
			.matches(".*groupadd -f docker.*usermod -aG docker anna.*restart docker|.*--group-add \\d+");
	}

	private static String down(String reason) {
		return EngineException.down(new NodeName("node1"), SOCKET, new SocketException(reason)).getMessage();
	}

}
