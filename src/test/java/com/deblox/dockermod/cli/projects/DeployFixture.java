package com.deblox.dockermod.cli.projects;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.SnapshotLimit;
import com.deblox.dockermod.base.docker.TarReader;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A user's machine with a project {@code shop}, and a node that records its deploys.
 */
public final class DeployFixture implements AutoCloseable {

	static final String PATH = "/cluster/projects/shop/";

	final FakeNode node = new FakeNode();

	final List<JsonNode> deploys = new CopyOnWriteArrayList<>();

	/** The ids of the blobs that have arrived. */
	final List<String> blobs = new CopyOnWriteArrayList<>();

	public final Map<String, String> variables = new HashMap<>();

	/** The project directory, which has a space in its path. */
	final Path project;

	public DeployFixture(Path home) throws IOException {
		this.project = Files.createDirectories(home.resolve("my work/shop"));
		this.variables.putAll(Map.of("DOCKERMOD_NODE", this.node.url(), "HOME", home.toString(), "PATH",
				home.resolve("bin") + ":/usr/bin:/bin"));
		preview("");
		this.node.json("/cluster/secrets", "{\"secrets\": []}");
		this.node.on(PATH + "blobs/missing",
				(exchange) -> FakeNode.answer(exchange, 200,
						JsonMapper.shared()
							.writeValueAsString(Map.of("limit", new SnapshotLimit(30, 1 << 20), "missing",
									CliJson.read(exchange.getRequestBody().readAllBytes())
										.valueStream()
										.filter((id) -> !this.blobs.contains(id.asString()))
										.toList()))));
		this.node.on(PATH + "blobs", (exchange) -> {
			TarReader tar = new TarReader(new ByteArrayInputStream(exchange.getRequestBody().readAllBytes()));
			while (tar.next() != null) {
				this.blobs.add(Sha256.hex(tar.content().readAllBytes()));
			}
			FakeNode.answer(exchange, 200, "{}");
		});
		this.node.json(PATH + "turn", "{\"turn\": \"t1\"}");
		answer("deploy", "{\"done\": true}\n");
	}

	void preview(String fields) {
		this.node.json(PATH + "deploy/preview", "{" + fields + "\"dockerInstance\": \"node2\"}");
	}

	void answer(String verb, String lines) {
		this.node.on(PATH + verb, (exchange) -> {
			this.deploys.add(CliJson.read(exchange.getRequestBody().readAllBytes()));
			FakeNode.answer(exchange, 200, lines);
		});
	}

	Path write(String name, String text) throws IOException {
		Path file = this.project.resolve(name).normalize();
		Files.createDirectories(file.resolveSibling(""));
		return Files.writeString(file, text);
	}

	public void dockerConfig(String json) throws IOException {
		write("../../.docker/config.json", json);
	}

	public void program(String name, String script) throws IOException {
		Files.setPosixFilePermissions(write("../../bin/" + name, "#!/bin/sh\n" + script),
				PosixFilePermissions.fromString("rwx------"));
	}

	public CliEnvironment environment(OutputStream out) {
		return new CliEnvironment(Map.copyOf(this.variables), InputStream.nullInputStream(), out, out, false,
				Path.of("/nonexistent"), Clock.systemUTC());
	}

	CommandResult run(String... words) {
		return CommandResult.with(this.variables, false, words);
	}

	CommandResult deploy(String... options) {
		return run(
				Stream.concat(Stream.of("deploy", "--project-directory", this.project.toString()), Stream.of(options))
					.toArray(String[]::new));
	}

	JsonNode sent(String pointer) {
		return this.deploys.getLast().at(pointer);
	}

	@Override
	public void close() {
		this.node.close();
	}

}
