package com.deblox.dockermod.cli.connection;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cluster.membership.TestClock;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/** A user's machine without a node, which runs commands and keeps their whole output. */
final class Laptop implements AutoCloseable {

	final Map<String, String> variables = new HashMap<>();

	/** The server at port 8080 of this machine. */
	final FakeNode loopback = new FakeNode();

	final TestClock clock = new TestClock();

	final Path home;

	/** What the user types, or {@code null} in a script. */
	@Nullable String typed;

	String out = "";

	String err = "";

	Laptop(Path home) {
		this.home = home;
		this.variables.put(home.toString().startsWith("/") ? "HOME" : "USERPROFILE", home.toString());
	}

	void context(String name, String host) throws IOException {
		context(".docker", name, host);
	}

	void context(String folder, String name, String host) throws IOException {
		write(folder + "/contexts/meta/" + Sha256.hex(name) + "/meta.json",
				"{\"Endpoints\": {\"docker\": {\"Host\": \"" + host.replace("http:", "tcp:") + "\"}}}");
	}

	void use(String name, String host) throws IOException {
		context(name, host);
		write(".docker/config.json", "{\"currentContext\": \"" + name + "\"}");
	}

	void program(String name, String script) throws IOException {
		Files.setPosixFilePermissions(write("bin/" + name, "#!/bin/sh\n" + script),
				PosixFilePermissions.fromString("rwx------"));
		this.variables.put("PATH", this.home.resolve("bin").toString());
	}

	Path write(String name, String text) throws IOException {
		Path file = this.home.resolve(name);
		Files.createDirectories(file.resolveSibling(""));
		return Files.writeString(file, text);
	}

	int run(String words) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		DockerModCommand command = new DockerModCommand(new CliEnvironment(this.variables,
				new ByteArrayInputStream(Objects.toString(this.typed, "").getBytes(StandardCharsets.UTF_8)), out, err,
				this.typed != null, this.home.resolve("no.sock"), this.clock));
		command.options.loopback = this.loopback.url();
		int status = command.run(words.split(" ", -1));
		this.out = out.toString(StandardCharsets.UTF_8);
		this.err = err.toString(StandardCharsets.UTF_8);
		return status;
	}

	/** Returns the standard error of a command that must succeed. */
	String succeed(String words) {
		int status = run(words);
		assertThat(status).as("%s: %s", words, this.err).isZero();
		return this.err;
	}

	@Override
	public void close() {
		this.loopback.close();
	}

}
