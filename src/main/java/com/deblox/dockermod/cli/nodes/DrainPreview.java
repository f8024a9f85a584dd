package com.deblox.dockermod.cli.nodes;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.IndexedContainers;
import com.deblox.dockermod.cli.containers.MoveCommand;
import com.deblox.dockermod.cli.containers.MovePreview;
import com.deblox.dockermod.cli.containers.MoveProgress;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * {@code dockermod nodes drain --dry-run}: shows what a drain would stop or move.
 */
final class DrainPreview {

	private final Invocation command;

	private final DryRun dryRun;

	private final String node;

	DrainPreview(Invocation command, String node) {
		this.command = command;
		this.dryRun = new DryRun(command);
		this.node = node;
	}

	int print(boolean stops, boolean moves) {
		this.dryRun.checkAdministration("drain a node");
		JsonNode state = this.dryRun.node(this.node);
		this.dryRun.say(this.node + (state.path("draining").asBoolean() ? " takes no new containers already."
				: " would take no new containers."));
		if (!stops && !moves) {
			return ExitStatus.SUCCESS;
		}
		DryRun.checkUp(state, "its containers cannot be " + (moves ? "moved" : "stopped"));
		if (moves) {
			return printMoves(text(state, "dockerInstance"));
		}
		new IndexedContainers(this.command.node())
			.list(IndexedContainers.PATH.with("node", text(state, "dockerInstance")).with("sort", "created"))
			.stream()
			.filter(IndexedContainers::isAlive)
			.filter((container) -> !container.path("labels").has(Labels.RUNS_NODE))
			.filter((container) -> !text(container, "name").equals(Provenance.INGRESS))
			.forEach((container) -> this.dryRun.say(text(container, "name") + " ("
					+ TextFormat.shortId(text(container, "containerId")) + ") would stop."));
		return ExitStatus.SUCCESS;
	}

	/** Previews each move that the node lists for the drain. */
	private int printMoves(String from) {
		// a move takes other containers along
		Set<String> covered = new HashSet<>();
		int status = ExitStatus.SUCCESS;
		for (JsonNode order : this.dryRun.preview(DockerPath.of("cluster", "nodes", from, "drain", "preview"), null)
			.path("moves")) {
			String kind = Stream.of("project", "container").filter(order::has).findFirst().orElse("volume");
			String name = text(order, kind);
			if (kind.equals("container") && covered.contains(name)) {
				continue;
			}
			try {
				JsonNode preview = this.command.node()
					.exchange("POST", MoveCommand.MOVES.with("preview", true), order, MoveCommand.PLANNING_TIME);
				preview.path("containers").forEach((moved) -> covered.add(text(moved, "name")));
				MovePreview.print(preview, true, this.command.out());
				new MoveProgress(this.command, false).warn(preview);
				if (status == ExitStatus.SUCCESS && !preview.path("complete").asBoolean(true)) {
					status = ExitStatus.PARTIAL;
				}
			}
			catch (CommandException ex) {
				if (ex.status() != ExitStatus.FAILED) {
					throw ex;
				}
				this.dryRun.say("The " + kind + " " + name + " would stay on " + from + ": " + ex.getMessage());
				status = ExitStatus.FAILED;
			}
		}
		this.dryRun.say("Each move is checked alone, so the drain can choose other nodes.");
		return status;
	}

}
