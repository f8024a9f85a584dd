package com.deblox.dockermod.cli.nodes;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.MoveCommand;
import com.deblox.dockermod.cli.containers.MovePreview;
import com.deblox.dockermod.cli.containers.MoveSeries;
import com.deblox.dockermod.cli.output.CliJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * {@code dockermod nodes rebalance}: spreads the containers with a failover policy evenly
 * over the nodes.
 */
@Command(name = "rebalance",
		description = "Spreads the running containers with a failover policy evenly over the nodes that take new "
				+ "containers. Each one that moves stops, and then starts on its new node. Other containers stay.",
		exitCodeList = { "0:success", "1:the node refused the command, or a move failed", "2:wrong usage",
				"3:no node answered, or its response broke off" },
		footer = { "",
				"A host that returns gets no containers back by itself. This command moves them, one after "
						+ "the other:",
				"- It always takes the move that evens the spread most. Among equal moves, it takes one "
						+ "that separates the replicas of a service.",
				"- The containers of one project on one host move together, and so do containers that share "
						+ "a bridge network. They stay if one of them has no failover policy.",
				"- No move breaks a constraint or an affinity, or goes to a host whose port is taken or "
						+ "that lacks a guard which the container needs.",
				"", "If the spread stays uneven, the command names the containers that no other node can take. "
						+ "Ctrl-C leaves the current move running, and starts no further one." })
public final class RebalanceCommand implements Callable<Integer> {

	private final Invocation parent;

	@Option(names = "--dry-run", description = "Only show the moves")
	private boolean dryRun;

	@Option(names = "--json", description = "Print the progress as lines of JSON")
	private boolean json;

	public RebalanceCommand(Invocation parent) {
		this.parent = parent;
	}

	@Override
	public Integer call() {
		if (!this.dryRun && !this.json) {
			// the name of the cluster comes first
			this.parent.node();
			this.parent.err().printNow(MoveSeries.ON_INTERRUPT);
		}
		MoveSeries moves = new MoveSeries(this.parent);
		JsonNode result = moves.read(DockerPath.of("cluster", "rebalance").with("preview", this.dryRun),
				MoveCommand.PLANNING_TIME, this.json, this.dryRun ? this::printPlanned : moves::show);
		if (result == null || !result.has("moved")) {
			throw new CommandException(ExitStatus.NO_NODE,
					"The response broke off. A move that has begun goes on. To move the rest, repeat the command");
		}
		if (result.has("error")) {
			throw new CommandException(ExitStatus.FAILED, "The rebalance ended early: " + text(result, "error"));
		}
		if (!this.json) {
			printResult(result);
		}
		return (result.path("failed").asInt() == 0) ? ExitStatus.SUCCESS : ExitStatus.FAILED;
	}

	private void printPlanned(JsonNode move) {
		if (move.has("state")) {
			List<String> names = CliJson.texts(move, "containers");
			this.parent.out()
				.printNow(MovePreview.heading(move, "would move")
						+ (names.equals(List.of(text(move, "name"))) ? "" : " (" + String.join(", ", names) + ")")
						+ ".");
		}
	}

	private void printResult(JsonNode result) {
		IntSummaryStatistics loads = result.path("spread").valueStream().mapToInt(JsonNode::asInt).summaryStatistics();
		if (loads.getMax() - loads.getMin() > 1) {
			result.path("staying")
				.forEach((reason) -> this.parent.out().print(CliJson.printable(reason.asString("").replace("\n", ""))));
		}
		String counts = this.dryRun ? "Moves: " + result.path("planned").asInt()
				: "Moved: " + result.path("moved").asInt() + ", failed: " + result.path("failed").asInt();
		this.parent.out()
			.printNow(counts + ". Running containers with a policy" + (this.dryRun ? " after them: " : ": ")
					+ result.path("spread")
						.propertyStream()
						.map((node) -> node.getValue().asInt() + " on " + node.getKey())
						.collect(Collectors.joining(", "))
					+ ".");
	}

}
