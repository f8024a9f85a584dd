package com.deblox.dockermod.cli.nodes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.host.ClusterFolder;
import com.deblox.dockermod.cli.host.ClusterSettings;
import com.deblox.dockermod.cli.output.LinePrinter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * {@code dockermod cluster join}: adds this host to a cluster, from an invitation.
 */
@Command(name = "join",
		description = "Adds this host to a cluster. The command reads an invitation from standard input, or from a file: the "
				+ "line that 'dockermod cluster invite' prints on a host of the cluster.",
		footer = { "", "The command waits until the new node has found the others." })
final class ClusterJoinCommand implements Callable<Integer> {

	private static final int MAX_INVITATION = 64 * 1024;

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private ClusterCommand cluster;

	@Mixin
	@SuppressWarnings("NullAway.Init")
	private ClusterInterface networkInterface;

	@Parameters(arity = "0..1", paramLabel = "FILE", description = "A file with the invitation")
	private @Nullable Path file;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() {
		ClusterFolder folder = this.cluster.folder();
		folder.requireWritable();
		HostAddress address = this.networkInterface.address();
		Invitation invitation = Invitation.parse(readInvitation());
		LinePrinter out = this.cluster.parent().out();
		ClusterSettings settings = new ClusterSettings(invitation.cluster(), address.address(),
				this.networkInterface.value(), folder.port(invitation.port()), invitation.memberPort(),
				invitation.members(),
				this.networkInterface.isTlsOnly(folder.isMember() && folder.settings().tlsOnly()));
		folder.requireNoConflicts();
		if (folder.isMember()) {
			ClusterSettings current = folder.settings();
			if (!folder.secret().equals(invitation.secret())) {
				throw new CommandException(ExitStatus.FAILED, "This host is in another cluster, " + current.cluster()
						+ ": remove it there with 'dockermod cluster leave' first; nothing was changed");
			}
			if (current.member().equals(settings.member()) && current.port() == settings.port()
					&& current.tlsOnly() == settings.tlsOnly()) {
				out.printNow("This host is already in the cluster " + invitation.cluster() + ": nothing was changed.");
				return ExitStatus.SUCCESS;
			}
		}
		else {
			ClusterInterface.requireFreePort(address, settings.port());
			ClusterInterface.requireFreePort(address, settings.memberPort());
		}
		NodeStartup startup = new NodeStartup(this.cluster.parent(), folder, settings);
		startup.requireReachableMember();
		if (this.dryRun) {
			return this.cluster.preview("This host would join the cluster " + invitation.cluster()
					+ ", if its nodes accept the secret of the invitation.", settings);
		}
		folder.write(settings, invitation.secret(), invitation.token());
		out.printNow("Wrote " + folder + "/secret, token and cluster.yaml.");
		startup.restart(true);
		return ExitStatus.SUCCESS;
	}

	private String readInvitation() {
		Path file = this.file;
		CliEnvironment environment = this.cluster.parent().environment();
		if (file == null) {
			// the terminal must not show the secret that somebody pastes
			char[] pasted = environment.readPassword("Paste the invitation, and press Enter: ");
			if (pasted != null) {
				return String.valueOf(pasted);
			}
		}
		try (InputStream in = (file != null) ? Files.newInputStream(file) : environment.in()) {
			return new String(in.readNBytes(MAX_INVITATION), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			String reason = (ex instanceof NoSuchFileException) ? "there is no such file" : ex.getMessage();
			throw new CommandException(ExitStatus.USAGE,
					"The invitation cannot be read from " + ((file != null) ? file.toString() : "standard input") + " ("
							+ reason
							+ "): use the line that 'dockermod cluster invite' prints on a host of the cluster",
					ex);
		}
	}

}
