package com.deblox.dockermod.cli.projects;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Reads what a node says about a one-off container, which lives as long as that response.
 */
final class OneOffWatch {

	/** As a shell reports SIGTERM. */
	private static final int STOPPED = 143;

	private static final Duration FOR_REPORT = Duration.ofSeconds(30);

	private final BufferedReader lines;

	private final JsonNode created;

	private final CompletableFuture<JsonNode> exit = new CompletableFuture<>();

	OneOffWatch(InputStream response) throws IOException {
		this.lines = new BufferedReader(new InputStreamReader(response, StandardCharsets.UTF_8));
		this.created = readUntil("id");
	}

	String id() {
		return CliJson.text(this.created, "id");
	}

	String name() {
		return CliJson.text(this.created, "name");
	}

	Optional<String> describeReadOnly() {
		return Optional.of(String.join(", ", CliJson.texts(this.created, "readOnly")))
			.filter((paths) -> !paths.isEmpty())
			.map((paths) -> "A one-off container cannot write to " + paths
					+ ", because a second server there can destroy a database. "
					+ "Use 'docker exec', or stop the service and add --repair. If no database is there, give the service the label dockermod.backup=live.");
	}

	/**
	 * Returns the status of the command. The docker command also exits with 0 if it only
	 * loses the container, or if a stopped program does, so the node must confirm a
	 * success.
	 */
	int await(Process docker) {
		CompletableFuture<?> end = CompletableFuture.runAsync(this::follow, Thread.ofPlatform().daemon()::start);
		CompletableFuture.anyOf(docker.onExit(), end).join();
		if (end.isDone()) {
			// docker needs a moment to restore the terminal
			docker.destroy();
			docker.onExit().completeOnTimeout(docker, 5, TimeUnit.SECONDS).join().destroyForcibly();
			throw lost();
		}
		if (docker.exitValue() != 0) {
			return docker.exitValue();
		}
		CompletableFuture.anyOf(this.exit, end)
			.completeOnTimeout(docker, FOR_REPORT.toSeconds(), TimeUnit.SECONDS)
			.join();
		if (!this.exit.isDone()) {
			throw lost();
		}
		if (this.exit.join().path("interrupted").asBoolean(false)) {
			throw new CommandException(STOPPED, "The command was stopped before its end: check how far it has come");
		}
		return this.exit.join().path("exitCode").asInt();
	}

	private CommandException lost() {
		return new CommandException(ExitStatus.NO_NODE,
				"The connection with the node broke off, and the command may still run. "
						+ "Its node stops it once it notices, which can take 15 minutes. Before you run it again, run 'docker stop "
						+ name() + "', and check how far it has come. With --detach, it needs no connection");
	}

	private void follow() {
		try {
			this.exit.complete(readUntil("exitCode"));
			this.lines.transferTo(Writer.nullWriter());
		}
		catch (IOException | JacksonException ex) {
			// any end of the response means the same
		}
	}

	private JsonNode readUntil(String field) throws IOException {
		for (String next = this.lines.readLine(); next != null; next = this.lines.readLine()) {
			JsonNode line = CliJson.read(next.isBlank() ? "{}" : next);
			if (line.has(field)) {
				return line;
			}
		}
		throw new EOFException();
	}

}
