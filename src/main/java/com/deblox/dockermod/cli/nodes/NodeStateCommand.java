package com.deblox.dockermod.cli.nodes;

import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod nodes undrain} and {@code register}: each changes the state of one
 * node.
 */
@Command
public final class NodeStateCommand implements Callable<Integer> {

	static final String NODE_HELP = "The name of the node, as 'dockermod nodes' lists it";

	private final String name;

	private final String result;

	private final Invocation parent;

	@Parameters(paramLabel = "NODE", description = NODE_HELP)
	private String node = "";

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	private NodeStateCommand(Invocation parent, String name, String result) {
		this.parent = parent;
		this.name = name;
		this.result = result;
	}

	public static CommandLine undrain(Invocation parent) {
		return of(parent, "undrain", "Lets a node take new containers again.", " takes new containers again.");
	}

	public static CommandLine register(Invocation parent) {
		return of(parent, "register", "Takes an unregistered node back into use.", " is in the pool.");
	}

	private static CommandLine of(Invocation parent, String name, String description, String result) {
		CommandLine command = new CommandLine(new NodeStateCommand(parent, name, result));
		command.getCommandSpec().usageMessage().description(description);
		return command;
	}

	@Override
	public Integer call() {
		if (this.dryRun) {
			DryRun dryRun = new DryRun(this.parent);
			dryRun.checkAdministration(this.name + " a node");
			dryRun.say(this.node + " " + preview(dryRun.node(this.node)) + ".");
			return ExitStatus.SUCCESS;
		}
		this.parent.node().post(DockerPath.of("cluster", "nodes", this.node, this.name));
		this.parent.out().printNow(this.node + this.result);
		return ExitStatus.SUCCESS;
	}

	private String preview(JsonNode node) {
		if (this.name.equals("undrain")) {
			return node.path("draining").asBoolean() ? "would take new containers again" : "is not draining";
		}
		return node.path("registered").asBoolean(true) ? "is in the pool already" : "would be in the pool again";
	}

}
