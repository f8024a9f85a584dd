package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ContextCommand}, with a fake docker command.
 */
class ContextCommandTests {

	@TempDir
	Path home;

	private Map<String, String> env(String node, String token) throws IOException {
		Path docker = this.home.resolve("bin/docker");
		Files.createDirectories(docker.getParent());
		Files.writeString(docker,
				"""
						#!/bin/sh
						echo "$@" >> %s/told
						case "$*" in *"create taken"*) echo 'context "taken" already exists'; exit 1;; *broken*) echo no; exit 1;; esac
						"""
					.formatted(this.home));
		Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwxr-xr-x"));
		return Map.of("DOCKERMOD_NODE", node, "DOCKERMOD_TOKEN", token, "HOME", this.home.toString(), "PATH",
				docker.getParent() + ":/nonexistent");
	}

	@Test
	void contextWithTokenWritesTokenIntoOwnFolder() throws IOException {
		Path folder = this.home.resolve(".dockermod");
		Files.createDirectories(folder);
		Files.writeString(folder.resolve("config.json"), "{\"psFormat\": \"x\", \"HttpHeaders\": {\"A\": \"b\"}}");
		CommandResult result = CommandResult.with(env("http://host-a", "secret-token"), false, "context", "cluster");
		assertThat(result.status()).isZero();
		assertThat(result.lines()).containsExactly(
				"The context cluster is the cluster, through the node at http://host-a:",
				"  docker --config " + folder + " --context cluster ps");
		assertThat(this.home.resolve("told"))
			.hasContent("--config " + folder + " context create cluster --docker host=tcp://host-a:8080");
		assertThat(CliJson.read(Files.readString(folder.resolve("config.json")))).isEqualTo(CliJson.read("""
				{"psFormat": "x", "HttpHeaders": {"A": "b", "Authorization": "Bearer secret-token"}}"""));
		assertThat(Files.getPosixFilePermissions(folder.resolve("config.json")))
			.isEqualTo(PosixFilePermissions.fromString("rw-------"));
	}

	@Test
	void contextWhenNodeIsUnixSocketNeedsNoToken() throws IOException {
		CommandResult result = CommandResult.with(env("unix:///run/x.sock", "secret-token"), false, "context");
		assertThat(result.status()).isZero();
		assertThat(this.home.resolve("told")).hasContent("context create dockermod --docker host=unix:///run/x.sock");
		assertThat(this.home.resolve(".dockermod")).doesNotExist();
	}

	@Test
	void contextWithTlsRequiresCacert() throws IOException {
		Path authority = Files.writeString(this.home.resolve("ca.pem"), "");
		CommandResult result = CommandResult.with(env("https://host-a", "secret-token"), false, "context", "--cacert",
				authority.toString());
		assertThat(result.status()).as(result.err()).isZero();
		assertThat(Files.readString(this.home.resolve("told"))).contains("host=tcp://host-a:8080,ca=" + authority);
		Files.delete(this.home.resolve("told"));
		CommandResult refused = CommandResult.with(env("https://host-a", "secret-token"), false, "context");
		assertThat(refused.status()).isEqualTo(2);
		assertThat(refused.err()).contains("--cacert").hasLineCount(1);
		assertThat(this.home.resolve("told")).doesNotExist();
	}

	@Test
	void dryRunChecksTheFolderAndWritesNothing() throws IOException {
		Map<String, String> env = env("http://127.0.0.1:1", "secret-token");
		Path folder = this.home.resolve(".dockermod");
		assertThat(CommandResult.with(env, false, "context", "--dry-run").out())
			.startsWith("The context dockermod in " + folder + " would be the cluster");
		assertThat(this.home.toFile().list()).containsExactly("bin");
		Files.writeString(Files.createDirectory(folder).resolve("config.json"), "[]");
		assertThat(CommandResult.with(env, false, "context", "--dry-run").err()).contains("is not a JSON object");
	}

	@Test
	void contextWhenItExistsUpdatesIt() throws IOException {
		assertThat(CommandResult.with(env("unix:///run/x.sock", "t"), false, "context", "taken").status()).isZero();
		assertThat(Files.readString(this.home.resolve("told"))).contains("context update taken");
	}

	@Test
	void contextWhenDockerFailsPrintsItsMessage() throws IOException {
		CommandResult result = CommandResult.with(env("unix:///run/x.sock", "t"), false, "context", "broken");
		assertThat(result).isEqualTo(new CommandResult(1, "", "docker could not create the context: no\n"));
	}

	@Test
	void contextWithoutDockerPrintsCommandsWithoutToken() {
		CommandResult result = CommandResult.with(
				Map.of("DOCKERMOD_NODE", "http://host-a:81", "DOCKERMOD_TOKEN", "secret-token", "HOME", "/h"), false,
				"context", "cluster");
		assertThat(result.status()).isZero();
		assertThat(result.out()).contains("/h/.dockermod/config.json", "\"$DOCKERMOD_TOKEN\"",
				"docker --config /h/.dockermod context create cluster --docker host=tcp://host-a:81");
		assertThat(result.out()).doesNotContain("secret-token");
	}

}
