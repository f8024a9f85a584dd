package com.deblox.dockermod.cli.containers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * Prints the progress of moves that follow each other, in a drain or a rebalance.
 */
public final class MoveSeries {

	public static final String ON_INTERRUPT = "Ctrl-C leaves the current move running, and no further move begins.";

	private final Invocation command;

	/** The progress of each move, by its id. */
	private final Map<String, MoveProgress> moves = new HashMap<>();

	public MoveSeries(Invocation command) {
		this.command = command;
	}

	/**
	 * Posts a request, and hands each line of its response to a reader.
	 * @return the last line, or {@code null} if the response broke off
	 */
	public @Nullable JsonNode read(DockerPath path, Duration silence, boolean printsJson, Consumer<JsonNode> reader) {
		JsonNode last = null;
		try (EngineResponse response = this.command.node().open("POST", path, Map.of(), Deadline.in(silence));
				InputStream body = this.command.node().withIdleTimeout(response, silence)) {
			BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				if (!line.isBlank() && printsJson) {
					this.command.out().printNow(line);
					last = CliJson.read(line);
				}
				else if (!line.isBlank()) {
					last = CliJson.read(line);
					reader.accept(last);
				}
			}
			return last;
		}
		catch (IOException | JacksonException ex) {
			return null;
		}
	}

	/** Prints the status of a move, and ignores other lines. */
	public void show(JsonNode status) {
		if (!status.has("state")) {
			return;
		}
		if (text(status, "state").equals("refused")) {
			this.command.out()
				.printNow("The " + text(status, "kind") + " " + text(status, "name") + " stays on "
						+ text(status, "from") + ": " + text(status, "error"));
			return;
		}
		MoveProgress progress = this.moves.get(text(status, "id"));
		if (progress == null) {
			progress = new MoveProgress(this.command, false);
			this.moves.put(text(status, "id"), progress);
			this.command.out().printNow(MovePreview.heading(status, "moves") + ".");
		}
		progress.show(status);
		if (text(status, "state").equals("undone")) {
			this.command.out().printNow(MoveProgress.whyRolledBack(status));
		}
	}

}
