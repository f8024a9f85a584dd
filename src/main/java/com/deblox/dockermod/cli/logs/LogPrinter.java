package com.deblox.dockermod.cli.logs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;

/** Prints a response of {@code /cluster/logs}. For one response. */
final class LogPrinter {

	private static final String RESET = "\u001b[0m";

	/** Cyan, yellow, green, magenta, blue, red, and the same in bright. */
	private static final int[] COLOURS = { 36, 33, 32, 35, 34, 31, 96, 93, 92, 95, 94, 91 };

	private final Invocation command;

	private final boolean timestamps;

	/** The containers by their references. */
	private final Map<String, LogSource> sources = new HashMap<>();

	private final Map<String, String> prefixes = new HashMap<>();

	private final Set<String> running = new HashSet<>();

	private final Set<String> replaced = new HashSet<>();

	private int status = ExitStatus.SUCCESS;

	LogPrinter(Invocation command, boolean timestamps) {
		this.command = command;
		this.timestamps = timestamps;
	}

	/**
	 * Prints until the stream ends, or all followed containers have stopped.
	 * @param known the containers, or none if the node announces them
	 * @return the exit status
	 */
	int print(EngineResponse response, Collection<LogSource> known) {
		known.forEach((source) -> add(source, this.running));
		boolean mayEnd = !known.isEmpty();
		try (response) {
			BufferedReader lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
			for (String next = lines.readLine(); next != null; next = lines.readLine()) {
				JsonNode json = CliJson.read(next);
				handle(json);
				mayEnd |= json.has("live");
				if (mayEnd && this.running.isEmpty()) {
					break;
				}
				if (!lines.ready()) {
					this.command.out().flush();
				}
			}
		}
		catch (IOException ex) {
			report("The logs broke off: " + ex.getMessage() + ". 'dockermod nodes' shows whether the nodes are up",
					ExitStatus.FAILED);
		}
		this.command.out().flush();
		return this.status;
	}

	private void handle(JsonNode json) {
		LogSource source = LogSource.of(json);
		String reference = source.reference();
		if (json.has("line")) {
			if (!this.replaced.contains(reference)) {
				this.running.add(reference);
			}
			String time = this.timestamps ? json.path("time").asString("") + " " : "";
			this.command.out()
				.print(this.prefixes.computeIfAbsent(reference, this::prefixOf) + time
						+ json.path("line").asString(""));
		}
		else if (json.has("added")) {
			add(source, json.path("added").asString("").equals("present") ? this.running : this.replaced);
		}
		else if (json.has("state")) {
			this.running.remove(reference);
		}
		else if (json.has("notice")) {
			report(json.path("notice").asString(""), json.has("incomplete") ? ExitStatus.PARTIAL : ExitStatus.FAILED);
		}
		if (json.path("cut").asBoolean()) {
			this.command.err()
				.printNow("The last line is longer than 64 KiB"
						+ (this.replaced.contains(reference) ? "" : ": 'docker logs' shows all of it"));
		}
	}

	private void add(LogSource source, Set<String> kind) {
		kind.add(source.reference());
		this.sources.put(source.reference(), source);
		this.prefixes.clear();
	}

	private void report(String notice, int status) {
		this.status = (this.status == ExitStatus.FAILED) ? this.status : status;
		this.command.err().printNow(notice);
	}

	/** All containers of a node have the same colour. A single name needs no prefix. */
	private String prefixOf(String reference) {
		LogSource source = this.sources.get(reference);
		Collection<LogSource> all = this.sources.values();
		if (source == null || all.stream().map(LogSource::name).allMatch(source.name()::equals)) {
			return "";
		}
		int width = all.stream().mapToInt((one) -> one.name().length()).max().orElse(0);
		String text = source.name() + " ".repeat(width - source.name().length()) + " | ";
		int node = all.stream().map(LogSource::node).distinct().sorted().toList().indexOf(source.node());
		return this.command.environment().isColoured() ? "\u001b[" + COLOURS[node % COLOURS.length] + "m" + text + RESET
				: text;
	}

}
