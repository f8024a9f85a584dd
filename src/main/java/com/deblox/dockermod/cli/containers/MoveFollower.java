package com.deblox.dockermod.cli.containers;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * Polls the status of a move until it ends. A move survives the restart of any node, so
 * this class waits while the source node, or the node that the command is connected to,
 * is unavailable.
 */
final class MoveFollower {

	private static final Duration INTERVAL = Duration.ofMillis(500);

	/** Long enough for the reboot of a host. */
	private static final Duration PATIENCE = Duration.ofMinutes(10);

	/** A node that has just started needs a moment to find its interrupted moves. */
	private static final int MOST_UNLISTED = 60;

	private final Invocation command;

	private final MoveProgress progress;

	private @Nullable Instant downSince;

	/** The number of complete lists in a row that lacked the move. */
	private int unlisted;

	MoveFollower(Invocation command, MoveProgress progress) {
		this.command = command;
		this.progress = progress;
	}

	/** Shows each status, and returns the last one. */
	JsonNode follow(JsonNode first) throws InterruptedException {
		JsonNode status = first;
		this.progress.show(status);
		while (MoveProgress.isRunning(status)) {
			Thread.sleep(INTERVAL);
			try {
				status = ask(first);
			}
			catch (CommandException ex) {
				outlast(ex, first);
				continue;
			}
			this.unlisted = 0;
			if (this.downSince != null) {
				this.downSince = null;
				this.command.err().printNow(text(first, "from") + " reports the move again.");
			}
			this.progress.show(status);
		}
		return status;
	}

	private JsonNode ask(JsonNode move) {
		String source = text(move, "from");
		JsonNode list = this.command.node().get(MoveCommand.MOVES.with("node", source));
		List<String> errors = CliJson.texts(list, "errors");
		this.unlisted = errors.isEmpty() ? this.unlisted + 1 : 0;
		return list.path("moves")
			.valueStream()
			.filter((status) -> status.path("id").equals(move.path("id")))
			.findFirst()
			.orElseThrow(() -> new CommandException(ExitStatus.NO_NODE,
					errors.isEmpty() ? source + " does not list it, perhaps after a restart" : errors.getFirst()));
	}

	private void outlast(CommandException failure, JsonNode move) {
		Instant now = this.command.environment().clock().instant();
		String reason = (failure.status() == ExitStatus.NO_NODE && failure.getCause() != null)
				? "the node at " + this.command.node().address() + " does not answer" : failure.getMessage();
		String next = "'dockermod move --follow " + text(move, "name") + "' shows the move again, and "
				+ "'dockermod ps -a' shows where the containers are";
		if (failure.isAboutRights()) {
			throw new CommandException(failure.status(), reason + ". The move goes on. " + next, failure);
		}
		if (this.downSince == null) {
			this.downSince = now;
			this.command.err()
				.printNow("There is no news of the move: " + reason + ". This command waits for up to "
						+ PATIENCE.toMinutes() + " minutes.");
		}
		else if (now.isAfter(this.downSince.plus(PATIENCE)) || this.unlisted > MOST_UNLISTED) {
			throw new CommandException(ExitStatus.NO_NODE, "The result of the move is unknown: " + reason + ". "
					+ text(move, "from") + " finishes or rolls back the move by itself. " + next, failure);
		}
	}

}
