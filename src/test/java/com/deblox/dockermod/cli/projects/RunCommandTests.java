package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class RunCommandTests {

	@TempDir
	Path home;

	@Test
	void wordsAfterTheServiceBelongToItsCommand() throws IOException {
		try (DeployFixture user = new DeployFixture(this.home)) {
			user.program("docker", "exit 9");
			user.variables.put("A", "shell");
			user.answer("run", "{\"replica\": \"shop-db-1\"}");
			String file = "@" + user.write("data", "text");
			assertThat(user.run("run", "--dry-run", "-p", "shop", "-e", "A", "db", "psql", "-h", "", "--", "-p", file)
				.out()).contains("shop-db-1");
			assertThat(CliJson.texts(user.sent(""), "command")).containsExactly("psql", "-h", "", "--", "-p", file);
			assertThat(CliJson.texts(user.sent(""), "env")).containsExactly("A=shell");
		}
	}

	@Test
	void commandThatTheNodeStopsIsNoSuccess() throws IOException {
		try (DeployFixture user = new DeployFixture(this.home)) {
			user.program("docker", "trap 'exit 0' TERM; while sleep 0.1; do :; done");
			user.answer("run", "{\"id\": \"abc\"}\n");
			CommandResult result = user.run("run", "-p", "shop", "db");
			assertThat(result.err()).contains("broke off");
			assertThat(result.status()).isEqualTo(3);
		}
	}

}
