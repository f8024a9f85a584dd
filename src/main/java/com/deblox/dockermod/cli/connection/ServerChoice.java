package com.deblox.dockermod.cli.connection;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;

/**
 * Finds a server that answers for the cluster of a context. A command chooses once,
 * before its first request, so it never sends a change to a second server. The servers
 * are asked one after the other, because ssh can ask the user a question for each.
 */
record ServerChoice(Invocation command, DockerContext context, KnownServers known) {

	/** Prefers the context's own server, and warns if it takes another. */
	NodeClient connect() {
		CliEnvironment environment = this.command.environment();
		List<String> failures = new ArrayList<>();
		for (NodeAddress server : candidates()) {
			NodeClient node = new NodeClient(server, server.dialer(environment, null, null), null);
			String failure = check(node);
			if (failure == null) {
				if (!failures.isEmpty()) {
					this.command.err()
						.printNow("Warning: " + failures.getFirst() + ", so this command uses " + server
								+ ". To point docker and the context " + this.context.name() + " there, run "
								+ pointTo(server.toString()) + ".");
				}
				return node;
			}
			node.close();
			failures.add(server + " " + failure);
		}
		throw new CommandException(ExitStatus.NO_NODE,
				"No server of the context " + this.context.name() + " answers for its cluster:\n  "
						+ String.join("\n  ", failures)
						+ "\nStart one, and check that you can log in there with ssh, as root or in the group docker. "
						+ "If the cluster has other servers or a new secret, run " + pointTo("ssh://USER@HOST") + ".");
	}

	private List<NodeAddress> candidates() {
		List<NodeAddress> all = this.known.servers();
		return Stream
			.concat(all.stream().filter(this.context::isAt), all.stream().filter((one) -> !this.context.isAt(one)))
			.toList();
	}

	/** Returns what is wrong with a server, or {@code null} if it is in the cluster. */
	private @Nullable String check(NodeClient node) {
		ClusterIdentity found;
		try {
			found = node.identify(NodeClient.TIMEOUT);
		}
		catch (CommandException ex) {
			String reason = (ex.getCause() != null) ? ex.getCause().getMessage() : null;
			return "does not answer" + ((reason != null) ? " (" + CliJson.printable(reason) + ")" : "");
		}
		if (this.known.isCluster(found)) {
			return null;
		}
		if (found.authorities().isEmpty()) {
			return (found.status() == 409) ? "has left the cluster"
					: "does not name its cluster (status " + found.status() + ")";
		}
		return (found.name().isEmpty() || found.name().equals(this.known.cluster()))
				? "has another secret than the cluster had" : "is in the cluster " + found.name();
	}

	private String pointTo(String server) {
		DockerFolder folder = this.context.folder();
		Path usual = new LoginContext(this.command.environment()).dockerConfig();
		return "'dockermod --node " + server + " context " + this.context.name()
				+ ((folder != null && !folder.path().equals(usual)) ? " --docker-config " + folder.path() : "") + "'";
	}

}
