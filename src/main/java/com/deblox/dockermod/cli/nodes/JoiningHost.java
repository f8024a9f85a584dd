package com.deblox.dockermod.cli.nodes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.ClusterBackup;

/**
 * A further host of a restored cluster, which this host reaches with ssh. Secrets go
 * through standard input, so they are in no process list.
 *
 * @param destination as ssh takes it
 */
record JoiningHost(String destination, String networkInterface, CliEnvironment environment) {

	/** Longer than a join waits for its node. */
	private static final Duration TIMEOUT = Duration.ofMinutes(10);

	static JoiningHost parse(String text, String defaultInterface, CliEnvironment environment) {
		String[] parts = text.split("=", 2);
		String networkInterface = (parts.length > 1) ? parts[1] : defaultInterface;
		if (!parts[0].matches("\\w\\S*") || !networkInterface.matches("\\w[\\w.:/@-]*")
				|| networkInterface.equals("INTERFACE")) {
			throw new CommandException(ExitStatus.USAGE,
					"--join is '" + text + "': name the host and its interface, as in root@host-b=eth0");
		}
		return new JoiningHost(parts[0], networkInterface, environment);
	}

	/** Returns the nodes that its node knows, which is one on a new host. */
	List<String> nodes() {
		return run("dockermod nodes --quiet", "").lines().toList();
	}

	/** Can be repeated. Only a host that is in no cluster gets the limits. */
	void join(Invitation invitation, ClusterBackup backup) {
		run("cd /etc/dockermod && if [ -e cluster.yaml ]; then cat >/dev/null; else cat >limits.yaml && chmod 644 limits.yaml; fi",
				backup.limitsYaml());
		run("dockermod cluster join --interface " + this.networkInterface, invitation.text());
		// an invitation has only the first line of each file
		Map.of("secret", backup.secrets(), "token", backup.tokens()).forEach((file, lines) -> {
			if (lines.size() > 1) {
				run("cd /etc/dockermod && cp -p %1$s .%1$s && cat >.%1$s && mv .%1$s %1$s".formatted(file),
						String.join("\n", lines) + "\n");
			}
		});
	}

	private String run(String line, String input) {
		try {
			Path ssh = this.environment.program("ssh");
			if (ssh == null) {
				throw new IOException("ssh is not installed");
			}
			ProgramRun run = ProgramRun.of(new ProcessBuilder(ssh.toString(), this.destination, line), input, TIMEOUT);
			if (!run.succeeded()) {
				throw new IOException(run.timedOut() ? "it has not answered" : run.errors().strip());
			}
			return run.text();
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, this.destination + " cannot join (" + ex.getMessage()
					+ "). It needs the package, and a login as root with ssh: fix that or leave the host out, and repeat the command",
					ex);
		}
	}

}
