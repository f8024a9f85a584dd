package com.deblox.dockermod.cli.nodes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.MoveCommand;
import com.deblox.dockermod.cli.containers.MoveSeries;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod nodes drain}: stops placing containers on a node, and can stop or move
 * those that it has.
 */
@Command(name = "drain",
		description = "Lets a node take no new containers. With --stop, it also stops the containers of the node. "
				+ "With --move, it moves them to other nodes.",
		exitCodeList = { "0:success", "1:the node refused the command, or something did not stop or move",
				"2:wrong usage", "3:no node answered, or its response broke off",
				"4:the dry run shows a move that would leave out some data" },
		footer = { "", "Without --stop or --move, the containers keep running. With either, they stop or move one "
				+ "after the other, and the command says why if it ends before the last one." })
public final class DrainCommand implements Callable<Integer> {

	/** Several times the interval at which the node sends a space as a keep-alive. */
	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final Invocation parent;

	@Parameters(paramLabel = "NODE", description = "The name of the node, as 'dockermod nodes' lists it")
	private String node = "";

	@Option(names = "--stop", description = "Stop its containers, in the order of their creation")
	private boolean stop;

	@Option(names = "--move",
			description = "Move its projects and containers to other nodes, with their data, as 'dockermod move' does")
	private boolean move;

	@Option(names = { "-d", "--detach" }, description = "With --move: return at once, while the drain goes on")
	private boolean detach;

	@Option(names = { "-t", "--timeout" }, paramLabel = "SECONDS",
			description = "Time to stop before a container is killed (default: the stop timeout of the container)")
	private @Nullable Integer timeout;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Option(names = "--json", description = "With --stop or --move: print the progress as lines of JSON")
	private boolean json;

	public DrainCommand(Invocation parent) {
		this.parent = parent;
	}

	@Override
	public Integer call() {
		DockerPath path = DockerPath.of("cluster", "nodes", this.node, "drain");
		checkUsage();
		if (this.dryRun) {
			DryRun.checkNoJson(this.json);
			return new DrainPreview(this.parent, this.node).print(this.stop, this.move);
		}
		if (!this.stop && !this.move) {
			this.parent.node().post(path);
			this.parent.out().printNow(this.node + " takes no new containers.");
			return ExitStatus.SUCCESS;
		}
		path = path.with(this.move ? "move" : "stop", true).with("timeout", this.timeout);
		if (this.detach) {
			return detach(path.with("detach", true));
		}
		Duration silence = this.move ? MoveCommand.PLANNING_TIME : TIMEOUT;
		if (this.move && !this.json) {
			// the name of the cluster comes first
			this.parent.node();
			this.parent.err().printNow(MoveSeries.ON_INTERRUPT);
		}
		MoveSeries moves = new MoveSeries(this.parent);
		return printResult(moves.read(path, silence, this.json, this.move ? moves::show : this::printStop));
	}

	private int detach(DockerPath path) {
		try (EngineResponse response = this.parent.node()
			.open("POST", path, Map.of(), Deadline.in(MoveCommand.PLANNING_TIME));
				InputStream body = this.parent.node().withIdleTimeout(response, MoveCommand.PLANNING_TIME)) {
			String first = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8)).readLine();
			if (first == null || !CliJson.read(first).has("detached")) {
				return printResult(null);
			}
		}
		catch (IOException | JacksonException ex) {
			return printResult(null);
		}
		this.parent.out()
			.printNow(this.node
					+ " takes no new containers, and its moves have begun. 'dockermod move --list' shows them, and 'dockermod nodes drain "
					+ this.node + " --move --dry-run' what is left.");
		return ExitStatus.SUCCESS;
	}

	private void checkUsage() {
		if (this.detach && (!this.move || this.json)) {
			throw new CommandException(ExitStatus.USAGE, "--detach needs --move, and prints no progress: "
					+ (this.move ? "leave out --json" : "add --move"));
		}
		if (this.stop && this.move) {
			throw new CommandException(ExitStatus.USAGE, "--stop and --move exclude each other: use one of them");
		}
		if (!this.stop && this.timeout != null) {
			throw new CommandException(ExitStatus.USAGE,
					"--timeout has no effect without --stop: " + (this.move ? "leave it out" : "add --stop"));
		}
	}

	private void printStop(JsonNode step) {
		String status = step.path("status").asString("");
		if (status.equals("stopped") || status.equals("failed")) {
			this.parent.out()
				.printNow("[" + step.path("done").asInt() + "/" + step.path("total").asInt() + "] "
						+ step.path("name").asString("") + " ("
						+ TextFormat.shortId(step.path("containerId").asString("")) + ") " + status
						+ (status.equals("failed") ? ": " + step.path("error").asString("") : ""));
		}
	}

	private int printResult(@Nullable JsonNode result) {
		String done = this.move ? "moved" : "stopped";
		if (result == null || !result.has(done)) {
			throw new CommandException(ExitStatus.NO_NODE,
					"The response broke off before all containers of " + this.node + " were " + done
							+ "; it takes no new ones. 'dockermod ps -f node=" + this.node + "' lists the others. "
							+ (this.move ? "A move that has begun goes on. To move the rest" : "To stop them")
							+ ", repeat the command");
		}
		int failed = result.path("failed").asInt();
		if (!this.json) {
			this.parent.out()
				.printNow(this.node + " takes " + (result.path("draining").asBoolean(true) ? "no " : "")
						+ "new containers; " + done + ": " + result.path(done).asInt() + ", failed: " + failed + ".");
		}
		if (result.has("error")) {
			throw new CommandException(ExitStatus.FAILED,
					"The drain ended early: " + result.path("error").asString(""));
		}
		return (failed == 0) ? ExitStatus.SUCCESS : ExitStatus.FAILED;
	}

}
