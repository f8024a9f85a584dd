package com.deblox.dockermod.cli.nodes;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.host.ClusterFolder;
import com.deblox.dockermod.cli.host.ClusterSettings;
import com.deblox.dockermod.cli.host.NodeService;
import com.deblox.dockermod.cli.output.LinePrinter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Restarts the node with new settings, and waits until it serves clients and has met
 * other members.
 */
final class NodeStartup {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

	private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

	private static final String UNDO = "'dockermod cluster leave' undoes the changes";

	private final Invocation command;

	private final ClusterFolder folder;

	private final ClusterSettings settings;

	private final Duration timeout;

	NodeStartup(Invocation command, ClusterFolder folder, ClusterSettings settings) {
		this(command, folder, settings, TIMEOUT);
	}

	NodeStartup(Invocation command, ClusterFolder folder, ClusterSettings settings, Duration timeout) {
		this.command = command;
		this.folder = folder;
		this.settings = settings;
		this.timeout = timeout;
	}

	/** Fails if this host can connect to none of the other members. */
	void requireReachableMember() {
		List<String> others = otherMembers();
		String failure = "";
		for (String member : others) {
			failure = PortProbe.failure(member, CONNECT_TIMEOUT);
			if (failure.isEmpty()) {
				return;
			}
		}
		if (!others.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED,
					"This host cannot connect to any node of the cluster, tried " + String.join(", ", others) + " ("
							+ failure + "): start a node, and open TCP port " + this.settings.memberPort()
							+ " in its firewall; nothing was changed");
		}
	}

	private List<String> otherMembers() {
		return this.settings.members().stream().filter((member) -> !member.equals(this.settings.member())).toList();
	}

	/** With {@code join}, the node must meet another member, too. */
	void restart(boolean join) {
		LinePrinter out = this.command.out();
		NodeService service = new NodeService(this.command.environment());
		if (!service.isStartedIn(this.folder)) {
			out.printNow("No " + NodeService.UNIT + " of this host starts in " + this.folder
					+ ": start or restart the node there; then 'dockermod nodes' lists the cluster.");
			return;
		}
		out.printNow("Restarting " + NodeService.UNIT + " …");
		service.restart();
		JsonNode nodes = await(join);
		if (join) {
			out.print("This host is now in the cluster " + this.settings.cluster() + ":");
			NodesCommand.print(nodes, this.command.environment().clock(), out);
		}
	}

	/** Returns the response of {@code GET /cluster/nodes}. */
	JsonNode await(boolean join) {
		long start = System.nanoTime();
		long printed = start;
		while (true) {
			Status status = check(join);
			if (status.nodes() != null) {
				return status.nodes();
			}
			long now = System.nanoTime();
			if (now - start > this.timeout.toNanos()) {
				throw new CommandException(ExitStatus.FAILED, status.failure());
			}
			if (now - printed > PROGRESS_INTERVAL.toNanos()) {
				printed = now;
				this.command.err()
					.printNow(String.format("%4d s  %s", Duration.ofNanos(now - start).toSeconds(), status.progress()));
			}
			pause();
		}
	}

	private Status check(boolean join) {
		NodeAddress address = address();
		try (NodeClient client = new NodeClient(address, address.dialer(null), this.folder.token())) {
			JsonNode nodes = client.get(DockerPath.of("cluster", "nodes"));
			String self = this.settings.address() + ":" + this.settings.port();
			boolean serves = false;
			boolean joined = false;
			for (JsonNode node : nodes.path("nodes")) {
				String served = node.path("address").asString("");
				boolean own = isTls() ? served.startsWith(this.settings.address() + ":") : served.equals(self);
				serves |= own;
				joined |= !own && !node.path("state").asString("").equals("lost");
			}
			if (!serves) {
				return new Status(null, "the node does not serve at " + self + " yet",
						notServing(self, "it serves at another address"));
			}
			if (join && !joined) {
				return new Status(null, "the node serves, and has not met another node yet", "The node serves at "
						+ self + ", but " + String.join(", ", otherMembers()) + " did not accept it within "
						+ this.timeout.toSeconds() + " s: the secret, the cluster name or the generation differs, or a "
						+ "firewall blocks the ports; 'journalctl -u dockermod' on both hosts and 'dockermod doctor' "
						+ "show which; " + UNDO);
			}
			return new Status(nodes, "", "");
		}
		catch (CommandException ex) {
			return new Status(null, ex.getMessage(), notServing(address.toString(), ex.getMessage()));
		}
	}

	private String notServing(String address, String reason) {
		return "The node does not serve at " + address + " within " + this.timeout.toSeconds() + " s (" + reason
				+ "): 'journalctl -u dockermod -n 30' shows why; " + UNDO;
	}

	/**
	 * This command does not know the certificates of the node, so TLS needs the socket.
	 */
	private NodeAddress address() {
		return isTls() ? NodeAddress.unix(this.command.environment().socket())
				: NodeAddress.parse("http://" + this.settings.address() + ":" + this.settings.port(), "--port");
	}

	private boolean isTls() {
		return this.settings.tlsOnly() || this.folder.isTls();
	}

	private static void pause() {
		try {
			Thread.sleep(POLL_INTERVAL);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CommandException(ExitStatus.FAILED, "It was interrupted", ex);
		}
	}

	/**
	 * The state of the node at one moment.
	 *
	 * @param nodes the nodes of the cluster when the startup is complete, else
	 * {@code null}
	 * @param progress the current reason to wait
	 * @param failure the message for a timeout
	 */
	private record Status(@Nullable JsonNode nodes, String progress, String failure) {
	}

}
