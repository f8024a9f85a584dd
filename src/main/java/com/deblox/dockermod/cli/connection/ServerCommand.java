package com.deblox.dockermod.cli.connection;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;

/** The {@code dockermod} command of a server, which runs there as root. */
public record ServerCommand(NodeAddress address, CliEnvironment environment) {

	private static final Duration QUESTION_TIME = Duration.ofMinutes(2);

	private static final Duration RUN_TIME = Duration.ofDays(1);

	private static final int SSH_FAILED = 255;

	/** Returns a client of its node, which the caller closes. */
	public NodeClient connect() {
		return new NodeClient(this.address, this.address.dialer(this.environment, null, null), null);
	}

	/** Whether the server has a file. That needs root only in a closed folder. */
	public boolean has(Path file) {
		return ask(quote(List.of("sh", "-c",
				"if [ -d \"${0%/*}\" ] && [ ! -x \"${0%/*}\" ]; then sudo -n test ! -e \"$0\"; else test ! -e \"$0\"; fi || echo yes",
				file.toString().replace('\\', '/'))))
			.equals("yes");
	}

	/**
	 * Runs a command with the user's output, and returns its exit status. It also gets
	 * the user's terminal, so that it and sudo can ask questions.
	 */
	public int run(List<String> arguments) {
		boolean terminal = this.environment.terminal();
		String sudo = ask("id -u").equals("0") ? "" : terminal ? "sudo -H " : "sudo -n -H ";
		if (!sudo.isEmpty() && !terminal && !ask("sh -c 'sudo -n id -u || true'").equals("0")) {
			throw new CommandException(ExitStatus.FAILED, this
					+ " cannot become root: log in as root, or as a user with sudo. If sudo needs a password, run this command in a terminal");
		}
		List<String> words = ssh(sudo + line(arguments));
		if (terminal) {
			words.set(words.indexOf("-T"), "-t");
			words.add(1, "-oLogLevel=ERROR");
		}
		ProcessBuilder builder = new ProcessBuilder(words);
		if (terminal && this.environment.out() instanceof FileOutputStream) {
			builder.inheritIO();
		}
		try {
			return follow(builder.start());
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.NO_NODE, "The command on " + this + " broke off (" + ex.getMessage()
					+ "), and may have done a part of its work: repeat it", ex);
		}
	}

	private int follow(Process ssh) throws IOException {
		ssh.onExit().orTimeout(RUN_TIME.toSeconds(), TimeUnit.SECONDS).exceptionally((late) -> ssh.destroyForcibly());
		try {
			// the input of a script belongs to its next commands
			ssh.getOutputStream().close();
			CompletableFuture<Boolean> errors = CompletableFuture.supplyAsync(() -> copyErrors(ssh),
					Thread.ofPlatform().daemon()::start);
			ssh.getInputStream().transferTo(this.environment.out());
			int status = ssh.onExit().join().exitValue();
			errors.completeOnTimeout(false, 5, TimeUnit.SECONDS).join();
			if (status == SSH_FAILED) {
				throw new IOException("ssh has lost its connection");
			}
			return status;
		}
		finally {
			ssh.destroy();
		}
	}

	private boolean copyErrors(Process ssh) {
		try (InputStream errors = ssh.getErrorStream()) {
			errors.transferTo(this.environment.err());
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/** The line names the socket, because root may have signed in to another cluster. */
	public String line(List<String> arguments) {
		return "dockermod --node unix://" + SshConnection.socket(this.address.uri()) + " " + quote(arguments);
	}

	/** Quotes words for sh and for fish, which reads a backslash also between quotes. */
	public static String quote(List<String> words) {
		return words.stream()
			.map((word) -> "'" + word.replaceAll("['\\\\]", "'\\\\$0'") + "'")
			.collect(Collectors.joining(" "));
	}

	private String ask(String line) {
		try {
			ProgramRun run = ProgramRun.of(new ProcessBuilder(ssh(line)), "", QUESTION_TIME);
			if (!run.succeeded()) {
				throw new IOException(CliJson.printable(run.errors().strip()));
			}
			return run.text().strip();
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.NO_NODE,
					this + " runs no command (" + ex.getMessage() + "): check that this login has a shell", ex);
		}
	}

	private List<String> ssh(String line) {
		// the server's node has answered through this program
		Path program = Objects.requireNonNull(this.environment.program("ssh"));
		List<String> words = new ArrayList<>(
				SshSharing.command(program, SshConnection.destination(this.address.uri())));
		words.add(line);
		return words;
	}

	@Override
	public String toString() {
		return this.address.uri().getRawAuthority();
	}

}
