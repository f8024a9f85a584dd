package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Asks the machine's own ssh about each configuration, which needs no server.
 */
class SshSharingTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "User dana, true", "ControlPath none, true", "ControlMaster auto;ControlPath FOLDER/own, true",
			"ControlMaster auto;ControlPath FOLDER/own;ControlPersist 1m, false", "NoSuchOption, false" })
	void optionsShareAConnectionUnlessTheUsersOwnLasts(String settings, boolean isShared) throws IOException {
		Path ssh = Path.of("/usr/bin/ssh");
		assumeThat(ssh).isExecutable();
		Path config = Files.writeString(this.folder.resolve("config"),
				settings.replace(';', '\n').replace("FOLDER", this.folder.toString()));
		List<String> destination = List.of("-F", config.toString(), "--", "host.invalid");
		Path sockets = Files.createDirectory(this.folder.resolve("s"));
		SshSharing sharing = new SshSharing(sockets);
		try (sharing) {
			assertThat(sharing.optionsFor(ssh, destination).contains("-oControlMaster=auto")).isEqualTo(isShared);
		}
		assertThat(sockets).isEmptyDirectory();
		assertThat(sharing.optionsFor(ssh, destination)).as("ssh would fail without the folder").isEmpty();
	}

}
