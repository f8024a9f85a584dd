package com.deblox.dockermod.cli.nodes;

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
 * {@code dockermod cluster address}: moves this host's node to another interface or
 * address.
 */
@Command(name = "address",
		description = "Moves this host's node to another interface or address, and restarts it. The node stays in its cluster.")
final class ClusterAddressCommand implements Callable<Integer> {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private ClusterCommand cluster;

	@Mixin
	@SuppressWarnings("NullAway.Init")
	private ClusterInterface networkInterface;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() {
		ClusterFolder folder = this.cluster.folder();
		folder.requireWritable();
		if (!folder.isMember()) {
			throw new CommandException(ExitStatus.FAILED, "There is no cluster.yaml in " + folder
					+ ": change server.address and dockermod.members.interface in the node's own settings; nothing was changed");
		}
		folder.requireNoConflicts();
		HostAddress address = this.networkInterface.address();
		ClusterSettings before = folder.settings();
		ClusterSettings settings = before.at(address.address(), this.networkInterface.value(),
				folder.port(before.port()), this.networkInterface.isTlsOnly(before.tlsOnly()));
		if (!settings.address().equals(before.address())) {
			ClusterInterface.requireFreePort(address, settings.port());
			ClusterInterface.requireFreePort(address, settings.memberPort());
		}
		if (this.dryRun) {
			return this.cluster.preview("The address in " + folder + "/cluster.yaml is " + before.address() + " now.",
					settings);
		}
		folder.write(settings);
		LinePrinter out = this.cluster.parent().out();
		out.printNow("Wrote " + folder + "/cluster.yaml. Clients use " + settings.forClients() + ", and other nodes "
				+ settings.member() + ".");
		new NodeStartup(this.cluster.parent(), folder, settings).restart(false);
		return ExitStatus.SUCCESS;
	}

}
