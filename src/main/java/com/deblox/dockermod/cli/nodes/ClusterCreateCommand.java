package com.deblox.dockermod.cli.nodes;

import java.util.List;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.host.ClusterFolder;
import com.deblox.dockermod.cli.host.ClusterSettings;
import com.deblox.dockermod.cli.output.LinePrinter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * {@code dockermod cluster create}: makes this host the first node of a new cluster.
 */
@Command(name = "create",
		description = "Makes this host the first of a cluster: creates the secret and the token, and opens the ports of the "
				+ "node on one interface.",
		footer = { "", "The command then restarts the node. The interface cannot be loopback or a Docker bridge." })
final class ClusterCreateCommand implements Callable<Integer> {

	private static final int DEFAULT_PORT = 8080;

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private ClusterCommand cluster;

	@Mixin
	@SuppressWarnings("NullAway.Init")
	private ClusterInterface networkInterface;

	@Option(names = "--port", paramLabel = "PORT", defaultValue = "8080",
			description = "The port for clients (default: that of server.port in application.yaml, else 8080)")
	private int port = DEFAULT_PORT;

	@Option(names = "--node-port", paramLabel = "PORT", defaultValue = "5701",
			description = "The port for other nodes (default: 5701)")
	private int nodePort = 5701;

	@Option(names = "--name", paramLabel = "NAME", defaultValue = "deblox",
			description = "The name of the cluster, such as production, which each change shows (default: deblox)")
	private String name = "deblox";

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() {
		requirePort("--port", this.port);
		requirePort("--node-port", this.nodePort);
		if (!this.name.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}")) {
			throw new CommandException(ExitStatus.USAGE,
					"--name is '" + this.name + "': use at most 64 letters, digits, '_', '.' and '-'");
		}
		ClusterFolder folder = this.cluster.folder();
		folder.requireWritable();
		if (folder.isMember()) {
			throw new CommandException(ExitStatus.FAILED, "This host is already in the cluster "
					+ folder.settings().cluster()
					+ ": 'dockermod cluster invite' adds another host, 'dockermod cluster address' changes the address of this one, and 'dockermod "
					+ "cluster leave' removes it; nothing was changed");
		}
		folder.requireNoConflicts();
		HostAddress address = this.networkInterface.address();
		int port = folder.port(this.port);
		if (port != this.port && this.port != DEFAULT_PORT) {
			throw new CommandException(ExitStatus.USAGE, "--port is " + this.port
					+ ", but server.port in the settings of " + folder + " is " + port + ": use one of the two");
		}
		ClusterInterface.requireFreePort(address, port);
		ClusterInterface.requireFreePort(address, this.nodePort);
		ClusterSettings settings = new ClusterSettings(this.name, address.address(), this.networkInterface.value(),
				port, this.nodePort, List.of(address.address() + ":" + this.nodePort),
				this.networkInterface.isTlsOnly(false));
		if (this.dryRun) {
			return this.cluster.preview(
					"This host would be the first of the cluster " + this.name + ", with new files in " + folder + ".",
					settings);
		}
		folder.write(settings, ClusterFolder.randomSecret(), ClusterFolder.randomSecret());
		LinePrinter out = this.cluster.parent().out();
		out.printNow("Created " + folder + "/secret, token and cluster.yaml.");
		new NodeStartup(this.cluster.parent(), folder, settings).restart(false);
		out.print("This host is the first of the cluster " + this.name + ". Clients use " + settings.forClients()
				+ ", and other nodes " + settings.member() + ".");
		out.print("To add a host, install DockerMod there, and run here:");
		out.printNow("  dockermod cluster invite | ssh root@HOST dockermod cluster join --interface "
				+ this.networkInterface.valueForNextHost() + (settings.tlsOnly() ? " --tls-only" : ""));
		return ExitStatus.SUCCESS;
	}

	private static void requirePort(String option, int port) {
		if (port < 1 || port > 65535) {
			throw new CommandException(ExitStatus.USAGE, option + " is " + port + ": use a port from 1 to 65535");
		}
	}

}
