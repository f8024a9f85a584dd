package com.deblox.dockermod.cli.nodes;

import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.recovery.HostLoss;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * {@code dockermod nodes unregister}: takes a node out of use, or forgets a lost one.
 */
@Command(name = "unregister",
		description = "Takes a node out of use: it gets no new containers, and lists leave it out. Its "
				+ "containers keep running. The cluster forgets a lost node, which frees the names of its containers and volumes. Its projects then wait for their data: see 'nodes recover'.")
public final class UnregisterCommand implements Callable<Integer> {

	private final Invocation parent;

	@Parameters(paramLabel = "NODE", description = NodeStateCommand.NODE_HELP)
	private String node = "";

	@Option(names = "--successor", paramLabel = "OTHER",
			description = "Let this node meet the constraints that name the lost one, also if you have unregistered that already")
	private @Nullable String successor;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	public UnregisterCommand(Invocation parent) {
		this.parent = parent;
	}

	@Override
	public Integer call() {
		DryRun cluster = new DryRun(this.parent);
		if (this.dryRun) {
			cluster.checkAdministration("unregister a node");
		}
		if (this.successor != null) {
			handOver(cluster, this.successor);
		}
		else {
			unregister(cluster);
		}
		HostLoss.read(this.parent.node(), this.node)
			.describe(this.parent.environment().clock().instant())
			.forEach(cluster::say);
		return ExitStatus.SUCCESS;
	}

	private void unregister(DryRun cluster) {
		if (this.dryRun) {
			cluster.say(this.node + " " + preview(cluster.node(this.node)) + ".");
			return;
		}
		this.parent.node().post(DockerPath.of("cluster", "nodes", this.node, "unregister"));
		this.parent.out().printNow(this.node + " is out of the pool.");
	}

	private static String preview(JsonNode node) {
		if (DryRun.isLost(node)) {
			return "is lost, so the cluster would forget it, and free the names of its containers and volumes";
		}
		return node.path("registered").asBoolean(true) ? "would leave the pool, and its containers would keep running"
				: "is out of the pool already";
	}

	private void handOver(DryRun cluster, String successor) {
		DryRun.checkUp(cluster.node(successor), "it cannot take the place of " + this.node);
		JsonNode former = findNode(cluster);
		if (former != null && !DryRun.isLost(former)) {
			throw new CommandException(ExitStatus.FAILED,
					this.node + " is not lost, so it keeps its name: leave out --successor");
		}
		if (!this.dryRun) {
			this.parent.node()
				.exchange("POST", DockerPath.of("cluster", "backups", "successors"),
						JsonNodeFactory.instance.objectNode().put(this.node, successor), DryRun.TIME);
		}
		if (former != null) {
			unregister(cluster);
		}
		else {
			this.parent.out().printNow("The cluster has no node " + this.node + " to forget.");
		}
		this.parent.out()
			.printNow(successor + (this.dryRun ? " would meet" : " meets") + " constraint:node==" + this.node
					+ ", as long as no node has that name.");
	}

	private @Nullable JsonNode findNode(DryRun cluster) {
		try {
			return cluster.node(this.node);
		}
		catch (CommandException ex) {
			if (ex.isNotFound()) {
				return null;
			}
			throw ex;
		}
	}

}
