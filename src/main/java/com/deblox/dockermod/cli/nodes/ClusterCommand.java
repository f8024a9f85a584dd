package com.deblox.dockermod.cli.nodes;

import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.host.ClusterFolder;
import com.deblox.dockermod.cli.host.ClusterSettings;
import com.deblox.dockermod.cli.host.NodeService;
import com.deblox.dockermod.cli.install.InstallCommand;
import com.deblox.dockermod.cli.install.RemoveCommand;
import com.deblox.dockermod.cli.output.LinePrinter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;

/**
 * {@code dockermod cluster}, with the subcommands {@code invite} and {@code leave}.
 */
@Command(name = "cluster", synopsisSubcommandLabel = "COMMAND",
		subcommands = { InstallCommand.class, RemoveCommand.class, ClusterCreateCommand.class, ClusterJoinCommand.class,
				ClusterAddressCommand.class, ClusterRestoreCommand.class },
		description = "Installs or upgrades a cluster over ssh, or makes this host's node a member of one. All members share one secret and one token.",
		exitCodeList = { "0:success", "1:the command failed, and the message says what it changed", "2:wrong usage" },
		footer = { "",
				"'install', 'remove' and 'restore --first' run on any machine. The other commands need root on a host. They never overwrite an existing "
						+ "cluster. Without systemd, they tell you when to start the node." })
public final class ClusterCommand implements Runnable {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Option(names = "--directory", paramLabel = "FOLDER", scope = ScopeType.INHERIT, defaultValue = "/etc/dockermod",
			description = "The folder in which this host's node starts (default: /etc/dockermod)")
	private Path directory = Path.of("/etc/dockermod");

	@Override
	public void run() {
		throw new CommandException(ExitStatus.USAGE, "A command is missing: 'dockermod cluster --help' lists them");
	}

	@Command(
			description = "Prints an invitation: one line for the standard input of 'dockermod cluster join' on another "
					+ "host. It contains the secret and the token, which give root access to every host of the cluster.")
	int invite() {
		this.parent.out().printNow(invitation().text());
		return ExitStatus.SUCCESS;
	}

	Invitation invitation() {
		ClusterFolder folder = folder();
		folder.requireReadable();
		if (!folder.isMember()) {
			throw new CommandException(ExitStatus.FAILED, "There is no cluster.yaml in " + folder
					+ ": 'dockermod cluster create' makes this host the first of a cluster");
		}
		ClusterSettings settings = folder.settings();
		return new Invitation(settings.cluster(), settings.port(), settings.memberPort(), folder.members(),
				folder.secret(), folder.token());
	}

	@Command(
			description = "Removes this host's node from its cluster: deletes the secret, the token and the settings that "
					+ "'create' or 'join' wrote. Its containers keep running, and so do the other nodes.",
			footer = { "", "The node then serves only its own host." })
	int leave(@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		ClusterFolder folder = folder();
		folder.requireWritable();
		List<Path> removed = dryRun ? folder.files() : folder.remove();
		LinePrinter out = this.parent.out();
		if (removed.isEmpty()) {
			out.printNow("This host is not in a cluster: nothing was changed.");
			return ExitStatus.SUCCESS;
		}
		String files = String.join(", ", removed.stream().map(Path::toString).toList());
		if (dryRun) {
			return preview("This host would leave its cluster, and lose " + files + ".");
		}
		out.printNow("Removed " + files + ".");
		NodeService service = new NodeService(this.parent.environment());
		if (service.isStartedIn(folder)) {
			service.restart();
			out.printNow("Restarted " + NodeService.UNIT + ": the node serves only this host, as after installation.");
		}
		else {
			out.printNow("Restart the node: then it serves only this host.");
		}
		return ExitStatus.SUCCESS;
	}

	/** Ends a dry run that has passed all checks, and returns its exit status. */
	int preview(String change) {
		this.parent.out().print(change);
		this.parent.out().printNow(new NodeService(this.parent.environment()).previewRestart(folder()));
		return ExitStatus.SUCCESS;
	}

	/** Ends a dry run of a command that writes settings. */
	int preview(String change, ClusterSettings settings) {
		return preview(change + " Clients would use " + settings.forClients() + ", and other nodes " + settings.member()
				+ ".");
	}

	Invocation parent() {
		return this.parent;
	}

	ClusterFolder folder() {
		return new ClusterFolder(this.directory);
	}

}
