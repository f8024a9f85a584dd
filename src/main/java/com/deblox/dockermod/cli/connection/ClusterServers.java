package com.deblox.dockermod.cli.connection;

import java.util.Comparator;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;

/** The servers of the cluster that a command reaches over ssh. */
public record ClusterServers(Invocation command) {

	/**
	 * Returns those that answer for the cluster, the command's own one first. It asks a
	 * server only when the stream gets to it.
	 * @param silent gets each server that does not answer
	 */
	public Stream<ServerCommand> living(Consumer<NodeAddress> silent) {
		CliEnvironment environment = this.command.environment();
		NodeAddress own = this.command.node().address();
		DockerContext context = this.command.options.context(environment);
		KnownServers known = (context != null) ? KnownServers.find(context) : null;
		Stream<NodeAddress> others = Stream.empty();
		if (context != null && known != null) {
			others = known.servers()
				.stream()
				.filter((server) -> !server.dockerHost().equals(own.dockerHost()))
				// the context's own server has just failed, if it is among these
				.sorted(Comparator.comparing(context::isAt))
				.toList()
				.stream()
				.filter((server) -> answers(server, known, silent));
		}
		return Stream.concat(Stream.of(own), others).map((server) -> new ServerCommand(server, environment));
	}

	private boolean answers(NodeAddress server, KnownServers known, Consumer<NodeAddress> silent) {
		try (NodeClient node = new ServerCommand(server, this.command.environment()).connect()) {
			return known.isCluster(node.identify(NodeClient.TIMEOUT));
		}
		catch (CommandException ex) {
			silent.accept(server);
			return false;
		}
	}

}
