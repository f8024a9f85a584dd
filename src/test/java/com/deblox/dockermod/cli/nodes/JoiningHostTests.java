package com.deblox.dockermod.cli.nodes;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.backups.ClusterBackup;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link JoiningHost}, with an ssh that runs each line in a folder.
 */
class JoiningHostTests {

	@Test
	void joinWritesAllTokensAndTheLimitsOfOnlyANewHost(@TempDir Path folder) throws IOException {
		assertThat(Files.writeString(folder.resolve("ssh"), """
				#!/bin/sh
				[ "$1" = root@b ] || { echo No route >&2; exit 255; }
				cd "$(dirname "$0")"
				dockermod() { echo "$* $(cat)" >cluster.yaml; touch token; }
				eval "$(echo "$2" | sed s,/etc/dockermod,.,)"
				""").toFile().setExecutable(true)).isTrue();
		CliEnvironment environment = new CliEnvironment(Map.of("PATH", folder.toString()),
				InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), false,
				folder, Clock.systemUTC());
		Invitation invitation = new Invitation("deblox", 8080, 5701, List.of(), "secret", "one");
		for (String memory : List.of("8g", "9g")) {
			JoiningHost.parse("root@b=eth1", "eth0", environment)
				.join(invitation, new ClusterBackup(CliJson.read("""
						{"state": {"credentials": {"tokens": ["one", "two"]}, "limits": {"memory": "%s"}}}"""
					.formatted(memory))));
		}
		assertThat(folder.resolve("cluster.yaml")).hasContent("cluster join --interface eth1 " + invitation.text());
		assertThat(folder.resolve("token")).hasContent("one\ntwo");
		assertThat(folder.resolve("limits.yaml")).content().contains("memory: 8g");
		assertThatThrownBy(JoiningHost.parse("c", "eth0", environment)::nodes)
			.hasMessageContaining("c cannot join (No route)");
		assertThatThrownBy(() -> JoiningHost.parse("b=eth 0", "eth0", environment)).hasMessageContaining("--join is");
	}

}
