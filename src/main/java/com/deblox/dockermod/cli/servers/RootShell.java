package com.deblox.dockermod.cli.servers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.base.linux.ShellWord;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.ClusterNotice;
import com.deblox.dockermod.cli.connection.SshSharing;
import com.deblox.dockermod.cli.output.CliJson;

/**
 * A root shell on a server, through the user's own {@code ssh}. The scripts, their
 * arguments and sudo's password go through standard input, so they are in no process
 * list.
 */
public final class RootShell {

	/** Enough for apt to wait for its lock, and then to install Docker. */
	private static final Duration TIMEOUT = Duration.ofMinutes(30);

	/** Ends what the login's own startup files print. */
	private static final String START = "dockermod-output";

	/** The variables that it unsets could lead the commands to another host. */
	private static final String PREPARATION = """
			export LC_ALL=C.UTF-8 LANGUAGE='' PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin
			unset DOCKER_HOST DOCKER_CONTEXT DOCKERMOD_NODE
			cd / || exit
			""";

	private final Destination destination;

	private final List<String> ssh;

	private String user = "";

	private String sshPort = "22";

	private String rootCommand = "sh -s";

	private String passwordLine = "";

	private RootShell(Destination destination, Path program) {
		this.destination = destination;
		this.ssh = SshSharing.command(program, destination.sshArguments());
	}

	/** Both ssh and this method can ask questions, so log in to one server at a time. */
	public static RootShell logIn(Destination destination, CliEnvironment environment) {
		Path program = environment.program("ssh");
		if (program == null) {
			throw new CommandException(ExitStatus.FAILED, "This machine has no ssh command: install OpenSSH's client");
		}
		RootShell shell = new RootShell(destination, program);
		shell.becomeRoot(environment);
		return shell;
	}

	private void becomeRoot(CliEnvironment environment) {
		String[] login = output("log in with ssh",
				execute(command("sh -c 'echo " + START + "; echo $(id -u) $(id -un) $SSH_CONNECTION'"), ""))
			.split(" ", -1);
		this.user = login[1];
		if (login.length > 2) {
			this.sshPort = login[login.length - 1];
		}
		if (login[0].equals("0")) {
			return;
		}
		this.rootCommand = "sudo -n -H sh -s";
		ProgramRun trial = execute(command(this.rootCommand), "");
		char[] password = trial.succeeded() ? null : environment.readPassword("Password for sudo on " + this + ": ");
		if (password != null) {
			this.rootCommand = "sudo -k -S -p '' -H sh -s";
			this.passwordLine = String.valueOf(password) + "\n";
			trial = execute(command("sudo -k -S -p '' sh -c true"), this.passwordLine);
		}
		if (!trial.succeeded()) {
			throw new CommandException(ExitStatus.FAILED, this + " cannot become root ("
					+ reason(trial).replace('\n', ' ')
					+ "): log in as root, or as a user with sudo. If sudo needs a password, run this command in a terminal");
		}
	}

	public Destination destination() {
		return this.destination;
	}

	public String user() {
		return this.user;
	}

	/** The port as the server sees it. */
	public String sshPort() {
		return this.sshPort;
	}

	/** Lets the next command log in anew, as it must to get a new group. */
	public void endLogin() {
		SshSharing.endLogin(Path.of(this.ssh.getFirst()), this.destination.sshArguments());
	}

	/** Copies a package, and returns the path of the copy. */
	public String upload(Path file) {
		return output("copy the package", execute(command("sh -c 'echo " + START
				+ "; file=$(mktemp /var/tmp/dockermod-XXXXXXXX.deb) && cat >$file && chmod 644 $file && echo $file'")
			.redirectInput(file.toFile()), ""));
	}

	/**
	 * Runs a program, or one of some functions, and returns its output.
	 * @param purpose completes "could not …"
	 */
	public String run(String purpose, String functions, List<String> words) {
		String call = words.stream().map(ShellWord::quote).collect(Collectors.joining(" "));
		// the braces keep a call from running if only a part of it arrives
		return output(purpose, execute(command(this.rootCommand),
				this.passwordLine + PREPARATION + functions + "{ echo " + START + "; " + call + "; } </dev/null\n"));
	}

	private ProcessBuilder command(String line) {
		return new ProcessBuilder(Stream.concat(this.ssh.stream(), Stream.of(line)).toList());
	}

	private ProgramRun execute(ProcessBuilder command, String input) {
		try {
			return ProgramRun.of(command, input, TIMEOUT);
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, this + ": ssh has failed: " + ex.getMessage(), ex);
		}
	}

	private String output(String purpose, ProgramRun run) {
		if (!run.succeeded() || !run.text().contains(START)) {
			throw new CommandException(ExitStatus.FAILED, this + ": could not " + purpose + ": " + reason(run));
		}
		return ownOutput(run);
	}

	private static String ownOutput(ProgramRun run) {
		return run.text().replaceFirst("(?s)^.*?" + START, "").strip();
	}

	private static String reason(ProgramRun run) {
		return run.timedOut() ? "no answer within " + TIMEOUT.toMinutes() + " minutes"
				: (run.errors().strip() + "\n" + ownOutput(run)).strip()
					.lines()
					.filter((line) -> !line.startsWith(ClusterNotice.START))
					.map(CliJson::printable)
					.collect(Collectors.joining("\n"));
	}

	@Override
	public String toString() {
		return this.destination.toString();
	}

}
