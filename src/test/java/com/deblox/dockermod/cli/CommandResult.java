package com.deblox.dockermod.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/**
 * Runs a command, and holds its result.
 *
 * @param out standard output
 * @param err standard error, without the first line of a change, which names the cluster
 */
public record CommandResult(int status, String out, String err) {

	public static final Instant NOW = Instant.parse("2026-11-28T03:10:00Z");

	public CommandResult {
		err = withoutCluster(err);
	}

	/** {@code ContextsTests} and {@code ClusterNoticeTests} check that line. */
	public static String withoutCluster(String err) {
		return err.replaceFirst("^Cluster: .* at .*\n", "");
	}

	/** Runs a command that asks this node. */
	public static CommandResult at(FakeNode node, String... args) {
		return with(Map.of("DOCKERMOD_NODE", node.url()), false, args);
	}

	public static CommandResult with(Map<String, String> env, boolean terminal, String... args) {
		return withInput("", env, terminal, args);
	}

	public static CommandResult with(Map<String, String> env, Clock clock, String... args) {
		return run("", env, false, clock, args);
	}

	public static CommandResult withInput(String in, Map<String, String> env, boolean terminal, String... args) {
		return run(in, env, terminal, Clock.fixed(NOW, ZoneOffset.UTC), args);
	}

	/** Runs a command that asks this node, while the test sets the time. */
	public static CommandResult at(FakeNode node, Clock clock, String... args) {
		return run("", Map.of("DOCKERMOD_NODE", node.url()), false, clock, args);
	}

	private static CommandResult run(String in, Map<String, String> env, boolean terminal, Clock clock,
			String... args) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		CliEnvironment environment = new CliEnvironment(Map.copyOf(env),
				new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)), out, err, terminal,
				Path.of("/nonexistent"), clock);
		int status = new DockerModCommand(environment).run(args);
		return new CommandResult(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
	}

	public List<String> lines() {
		return this.out.lines().toList();
	}

}
