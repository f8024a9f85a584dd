package com.deblox.dockermod.cli.containers;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * Prints the progress of one move in few lines: one for each step, and some during a long
 * copy.
 */
public final class MoveProgress {

	/**
	 * During a copy, another line is printed after this time if the copy has advanced by
	 * a tenth.
	 */
	private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(5);

	private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

	private static final int TENTH = 10;

	private final Invocation command;

	private final boolean json;

	private final Set<String> warnings = new HashSet<>();

	private @Nullable JsonNode last;

	private String step = "";

	private String waiting = "";

	private Instant printedAt = Instant.EPOCH;

	private long printedPercent;

	public MoveProgress(Invocation command, boolean json) {
		this.command = command;
		this.json = json;
	}

	/**
	 * Prints what has changed in a status. The caller reports why a move was rolled back.
	 */
	void show(JsonNode status) {
		if (status.equals(this.last)) {
			return;
		}
		this.last = status;
		if (this.json) {
			print(status.toString());
			return;
		}
		warn(status);
		if (isRunning(status)) {
			showStep(status);
			showWaiting(text(status, "waiting"));
		}
		else {
			showEnd(status);
		}
	}

	/** Prints each warning of a preview or a status once. */
	public void warn(JsonNode move) {
		CliJson.texts(move, "warnings")
			.stream()
			.filter(this.warnings::add)
			.forEach((warning) -> this.command.err().printNow("Warning: " + warning));
	}

	private void showStep(JsonNode status) {
		String step = step(status);
		if (step.isEmpty()) {
			return;
		}
		Instant now = this.command.environment().clock().instant();
		Duration pause = Duration.between(this.printedAt, now);
		boolean isDue = isCopying(status) && pause
			.compareTo((percent(status) >= this.printedPercent + TENTH) ? SHORTEST_PAUSE : LONGEST_PAUSE) >= 0;
		if (!step.equals(this.step) || isDue) {
			print(step + (isCopying(status) ? ": " + amount(status) : " …"));
			this.step = step;
			this.printedAt = now;
			this.printedPercent = isCopying(status) ? percent(status) : 0;
		}
	}

	private void showWaiting(String reason) {
		if (!reason.isEmpty() && !reason.equals(this.waiting)) {
			this.command.err().printNow("The move waits: " + reason);
		}
		this.waiting = reason;
	}

	private void showEnd(JsonNode status) {
		String name = text(status, "name");
		boolean isMoved = text(status, "state").equals("moved");
		if (isMoved) {
			double away = status.path("awaySeconds").asDouble(0);
			print(name + " is on " + text(status, "to") + " now."
					+ ((away > 0) ? String.format(Locale.ROOT, " It was unavailable for %.1f s.", away) : ""));
		}
		List<String> old = CliJson.texts(status, "oldVolumes");
		if (!old.isEmpty()) {
			print((isMoved ? text(status, "from") + " keeps the old volumes: "
					: text(status, "to") + " keeps the copied volumes: ") + String.join(", ", old));
			print("'dockermod move --clean " + name + "' deletes them.");
		}
	}

	private void print(String line) {
		this.command.out().printNow(line);
	}

	private static String step(JsonNode status) {
		boolean isVolume = text(status, "kind").equals("volume");
		String name = text(status, "name");
		int pass = status.path("pass").asInt(0);
		return switch (text(status, "step")) {
			case "copying" -> (pass > 1) ? "Copying the changes (pass " + pass + ")" : "Copying the data";
			case "stopping" -> isVolume ? "Copying the rest" : "Stopping " + name + ", and copying the rest";
			case "starting" -> (isVolume ? "Creating " : "Starting ") + name + " on " + text(status, "to");
			case "finishing" -> "Clearing up on " + text(status, "from");
			case "undoing" -> "Rolling back the move";
			default -> "";
		};
	}

	private static boolean isCopying(JsonNode status) {
		return List.of("copying", "stopping").contains(text(status, "step"))
				&& status.path("bytes").asLong(0) < status.path("totalBytes").asLong(0);
	}

	private static long percent(JsonNode status) {
		return 100 * status.path("bytes").asLong(0) / status.path("totalBytes").asLong(0);
	}

	private static String amount(JsonNode status) {
		long seconds = status.path("remainingSeconds").asLong(0);
		return percent(status) + "% of " + TextFormat.memory(status.path("totalBytes").asLong(0))
				+ ((seconds > 0) ? ", about " + TextFormat.duration(Duration.ofSeconds(seconds)) + " left" : "");
	}

	static boolean isRunning(JsonNode status) {
		return text(status, "state").equals("running");
	}

	/** Describes a move in a cell of a table. */
	static String state(JsonNode status) {
		if (!isRunning(status)) {
			return text(status, "state") + (status.hasNonNull("error") ? ": " + text(status, "error") : "");
		}
		if (status.hasNonNull("waiting")) {
			return text(status, "step") + ", waits: " + text(status, "waiting");
		}
		return text(status, "step") + (isCopying(status) ? ": " + amount(status) : "");
	}

	static String whyRolledBack(JsonNode status) {
		return "The move was rolled back, and " + text(status, "name") + " stays on " + text(status, "from")
				+ (status.hasNonNull("error") ? ": " + text(status, "error") : ".");
	}

}
