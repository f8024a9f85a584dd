package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.NodeClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * {@code dockermod download}: prints the node's version of this command.
 */
@Command(name = "download",
		description = "Writes the node's version of this command to standard output, as one file that needs only Java 25. "
				+ "On a laptop, run 'ssh HOST dockermod download >dockermod', and make the file executable.")
public final class DownloadCommand implements Callable<Integer> {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Option(names = "--windows", description = "Write the file for Windows, which must be named dockermod.cmd")
	private boolean windows;

	@Override
	public Integer call() {
		NodeClient node = this.parent.node();
		if (this.parent.environment().terminal()) {
			throw new CommandException(ExitStatus.USAGE,
					"The output is a program: redirect it to a file, and use ssh without -t");
		}
		if (node.address().isExposed()) {
			throw new CommandException(ExitStatus.USAGE, "The network could change a program that comes from "
					+ node.address() + ": use https://host:2376 or ssh://user@host");
		}
		DockerPath path = DockerPath.of("cluster", "command", this.windows ? "dockermod.cmd" : "dockermod");
		try (EngineResponse response = node.open("GET", path, Map.of(), Deadline.in(Duration.ofMinutes(2)))) {
			node.withIdleTimeout(response, NodeClient.TIMEOUT).transferTo(this.parent.environment().out());
			return ExitStatus.SUCCESS;
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.NO_NODE,
					"The download broke off (" + ex.getMessage() + "), so the file is incomplete: try again", ex);
		}
	}

}
