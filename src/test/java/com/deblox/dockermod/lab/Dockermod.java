package com.deblox.dockermod.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandResult;
import tools.jackson.databind.JsonNode;

/**
 * Runs the {@code dockermod} command, and holds the result.
 *
 * @param status its exit status
 * @param out standard output
 * @param err standard error, without the first line of a change, which names the cluster
 */
public record Dockermod(int status, String out, String err) {

	private static final String LAUNCHER = Path.of("script", "dockermod").toAbsolutePath().toString();

	private static final long LONGEST_SECONDS = 180;

	public Dockermod {
		err = CommandResult.withoutCluster(err);
	}

	/** Runs the command against a node, as a user would. */
	public static Dockermod run(LabNode node, String... words) {
		return run(node, Map.of(), words);
	}

	/** Runs the command with further variables in its shell. */
	public static Dockermod run(LabNode node, Map<String, String> shell, String... words) {
		try {
			Path out = Files.createTempFile("dockermod", ".out");
			Path err = Files.createTempFile("dockermod", ".err");
			Process process = start(node, shell, out, err, words);
			boolean ended = process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS);
			process.destroyForcibly();
			Dockermod result = new Dockermod(ended ? process.exitValue() : -1, Files.readString(out),
					Files.readString(err));
			Files.delete(out);
			Files.delete(err);
			return result;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Starts the command, with its standard output and error in files. The caller must
	 * stop the process.
	 */
	public static Process start(LabNode node, Path out, Path err, String... words) throws IOException {
		return start(node, Map.of(), out, err, words);
	}

	private static Process start(LabNode node, Map<String, String> shell, Path out, Path err, String... words)
			throws IOException {
		// tests that run in the background ignore Ctrl-C, and so do their children
		List<String> command = new ArrayList<>(List.of("env", "--default-signal=INT", LAUNCHER));
		command.addAll(List.of(words));
		ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
		builder.environment().put("DOCKERMOD_NODE", node.uri());
		builder.environment().put("DOCKERMOD_TOKEN", node.token());
		if (Stream.of(words).anyMatch(List.of("deploy", "rollback", "secret", "logs")::contains)) {
			// these run docker compose
			builder.environment().put("DOCKER_CONFIG", Docker.CONFIG);
		}
		builder.environment().putAll(shell);
		return builder.start();
	}

	public JsonNode json() {
		return Http.JSON.readTree(this.out);
	}

	public List<String> lines() {
		return this.out.lines().toList();
	}

}
