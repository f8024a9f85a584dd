package com.deblox.dockermod.cli.access;

import java.util.concurrent.Callable;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.Login;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.connection.LoginFile;
import com.deblox.dockermod.cli.connection.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * {@code dockermod logout}: deletes the sign-in and its docker context, and ends its
 * renewal at the provider.
 */
@Command(name = "logout", description = "Deletes your sign-in and its docker context from this machine, and ends its "
		+ "renewal at the provider. With several clusters, --context names the sign-in. The exit status is 4 if the provider could not be told.")
public final class LogoutCommand implements Callable<Integer> {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() {
		LoginFile file = new LoginFile(this.parent.environment());
		NodeOptions options = this.parent.options;
		Login latest = file.read();
		Login chosen = (latest != null) ? options.login(this.parent.environment()) : null;
		Login stored = (chosen != null || options.isNamed()) ? chosen : latest;
		if (stored != null && this.dryRun) {
			DryRun.checkCreatable(file.path().resolveSibling(""));
			String current = new DockerFolder(stored.target().dockerConfig()).currentContext();
			this.parent.out()
				.printNow("You would be signed out at " + stored.target().node() + ", and lose the docker context "
						+ stored.target().context()
						+ (current.equals(stored.target().context()) ? ", which the docker command uses now." : "."));
			return ExitStatus.SUCCESS;
		}
		Login login = (stored == null) ? null : file.locked(() -> {
			Login last = file.find(stored::hasContextOf);
			if (last != null) {
				new LoginContext(this.parent.environment()).end(last);
				file.delete(last);
			}
			return last;
		});
		if (login == null) {
			this.parent.out().printNow("You are not signed in.");
			return ExitStatus.SUCCESS;
		}
		Login next = file.read();
		this.parent.out()
			.printNow((next == null) ? "You are signed out." : "You are signed out at " + login.target().node()
					+ ". Commands use your sign-in at " + next.target().node() + ".");
		try {
			if (!login.renewal().isEmpty()) {
				login.send("end");
			}
			return ExitStatus.SUCCESS;
		}
		catch (CommandException ex) {
			this.parent.err()
				.printNow("The provider has not heard of it, so a copy of your files could still renew the sign-in. "
						+ ex.getMessage());
			return ExitStatus.PARTIAL;
		}
	}

}
