package com.deblox.dockermod.cli.backups.setup;

import java.util.List;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.repository.Storage;
import com.deblox.dockermod.cli.connection.ClusterNotice;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.LinePrinter;

/** Lets servers log in to a storage that they reach with sftp. */
public record StorageAccess(Invocation command) {

	/** Names the keys of all servers at once. At a terminal, it waits for the user. */
	public void await(List<SetupServer> servers, String location) {
		List<String> sftp = new Storage(NightlySettings.naming(location)).sshArguments();
		while (!sftp.isEmpty()) {
			List<SetupServer.Refusal> refusals = servers.stream().flatMap((one) -> one.trySftp(sftp).stream()).toList();
			if (refusals.isEmpty()) {
				return;
			}
			LinePrinter err = this.command.err();
			refusals.forEach((one) -> err.printNow(one.reason()));
			err.printNow("The storage must accept these keys, as in ~/.ssh/authorized_keys of " + sftp.getLast() + ":");
			refusals.forEach((one) -> this.command.out().printNow(one.key()));
			if (!this.command.environment().terminal()
					|| !new ClusterNotice(this.command).confirms("Have you added them? [y/N] ")) {
				throw new CommandException(ExitStatus.FAILED,
						"The servers cannot log in to the storage, so the backups are as before: check its address, add the keys, and repeat the command");
			}
		}
	}

}
