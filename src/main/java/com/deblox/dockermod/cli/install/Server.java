package com.deblox.dockermod.cli.install;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.base.linux.ShellWord;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.ClusterNotice;
import com.deblox.dockermod.cli.connection.SshSharing;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;

import org.springframework.core.io.ClassPathResource;

/**
 * A root shell on a server, through the user's own {@code ssh}. The scripts, their
 * arguments and sudo's password go through standard input, so they are in no process
 * list.
 */
public final class Server {

	/** Enough for apt to wait for its lock, and then to install Docker. */
	private static final Duration TIMEOUT = Duration.ofMinutes(30);

	/** The time in which a node that has started must be well. */
	static final Duration PATIENCE = Duration.ofMinutes(3);

	private static final Duration POLL = Duration.ofSeconds(2);

	private static final int MAX_PARALLEL = 8;

	/** Ends what the login's own startup files print. */
	private static final String START = "dockermod-output";

	private final Destination destination;

	private final List<String> ssh;

	private String user = "";

	private String sshPort = "22";

	private String shell = "sh -s";

	private String passwordLine = "";

	private Server(Destination destination, Path program) {
		this.destination = destination;
		this.ssh = SshSharing.command(program, destination.sshArguments());
	}

	/** Both ssh and this method can ask questions, so log in to one server at a time. */
	public static Server logIn(Destination destination, CliEnvironment environment) {
		Path program = environment.program("ssh");
		if (program == null) {
			throw new CommandException(ExitStatus.FAILED, "This machine has no ssh command: install OpenSSH's client");
		}
		Server server = new Server(destination, program);
		server.becomeRoot(environment);
		return server;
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
		this.shell = "sudo -n -H sh -s";
		ProgramRun trial = execute(command(this.shell), "");
		char[] password = trial.succeeded() ? null : environment.readPassword("Password for sudo on " + this + ": ");
		if (password != null) {
			this.shell = "sudo -k -S -p '' -H sh -s";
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

	void addUserToGroup() {
		run("add your user to the group docker", List.of("gpasswd", "--add", this.user, "docker"));
		// only a new login has the group
		SshSharing.endLogin(Path.of(this.ssh.getFirst()), this.destination.sshArguments());
	}

	/** The port as the server sees it. */
	String sshPort() {
		return this.sshPort;
	}

	Facts facts() {
		return Facts.parse(this.destination, run("check the server", List.of("facts", this.user)));
	}

	List<ListedNode> nodes() {
		return ListedNode.parse(run("ask its node", List.of("node", "nodes", "--json")));
	}

	List<ListedBackup> backups() {
		return ListedBackup.parse(run("list its backups", List.of("list_backups")));
	}

	/** Waits until a check finds no problem. */
	void await(Duration patience, Supplier<Optional<String>> check) throws InterruptedException {
		Deadline deadline = Deadline.in(patience);
		while (true) {
			Optional<String> problem;
			try {
				problem = check.get();
			}
			catch (CommandException ex) {
				problem = Optional.of(ex.getMessage());
			}
			if (problem.isEmpty()) {
				return;
			}
			if (deadline.isExpired()) {
				throw new CommandException(ExitStatus.FAILED,
						this + " is not well after " + patience.toSeconds() + " s (" + problem.get()
								+ "): 'dockermod doctor' and 'journalctl -u dockermod' there show why.");
			}
			Thread.sleep(POLL);
		}
	}

	/** Returns the report of {@code dockermod doctor --json}. */
	JsonNode doctor() {
		JsonNode report = CliJson.read(run("run doctor", List.of("findings")));
		if (!report.has("findings")) {
			throw new CommandException(ExitStatus.FAILED,
					this + ": 'dockermod doctor' has printed no report: run it there");
		}
		return CliJson.printableCopy(report);
	}

	/** Returns the certificates of its cluster's CA. */
	String authority() {
		return run("read the cluster's CA", List.of("node", "certificates", "cluster-ca"));
	}

	/** Returns the nodes that its node knows, which is one on a new host. */
	public List<String> nodeNames() {
		return run("ask its node, which comes with the package", List.of("node", "nodes", "--quiet")).lines().toList();
	}

	/** Changes nothing on a server that is in this cluster already. */
	public void join(String invitation, String networkInterface, boolean tlsOnly) {
		run("join the cluster", List.of("join_cluster", invitation, "--interface", networkInterface),
				tlsOnly ? List.of("--tls-only") : List.of());
	}

	/** Changes nothing on a server that is in a cluster. */
	public void writeLimits(String yaml) {
		run("write limits.yaml", List.of("write_limits", yaml));
	}

	/** Adds the further lines of the secret or the token, which an invitation lacks. */
	public void completeSecret(String file, List<String> lines) {
		if (lines.size() > 1) {
			run("write the " + file, List.of("replace_secret", file, String.join("\n", lines)));
		}
	}

	/** Returns the path of the copy. */
	String upload(Path file) {
		return output("copy the package", execute(command("sh -c 'echo " + START
				+ "; file=$(mktemp /var/tmp/dockermod-XXXXXXXX.deb) && cat >$file && chmod 644 $file && echo $file'")
			.redirectInput(file.toFile()), ""));
	}

	/**
	 * Runs a program or a function of the scripts, and returns its output.
	 * @param purpose completes "could not …"
	 */
	public String run(String purpose, List<String> words) {
		return output(purpose, call(words));
	}

	String run(String purpose, List<String> words, List<String> more) {
		return run(purpose, Stream.concat(words.stream(), more.stream()).toList());
	}

	private ProgramRun call(List<String> words) {
		String call = words.stream().map(ShellWord::quote).collect(Collectors.joining(" "));
		// the braces keep a call from running if only a part of it arrives
		return execute(command(this.shell), this.passwordLine + script("facts.sh") + script("changes.sh") + "{ echo "
				+ START + "; " + call + "; } </dev/null\n");
	}

	private static String script(String name) {
		try {
			return new ClassPathResource("install/" + name).getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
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

	/** Works on several servers at once, waits for all, and reports each failure. */
	static <T, R> List<R> atOnce(List<T> servers, Function<T, R> work) {
		List<R> results = new ArrayList<>();
		List<String> failures = new ArrayList<>();
		try (ExecutorService threads = Executors.newFixedThreadPool(MAX_PARALLEL)) {
			for (CompletableFuture<R> result : servers.stream()
				.map((server) -> CompletableFuture.supplyAsync(() -> work.apply(server), threads))
				.toList()) {
				try {
					results.add(result.join());
				}
				catch (CompletionException ex) {
					if (!(ex.getCause() instanceof CommandException failure)) {
						throw ex;
					}
					failures.add(failure.getMessage());
				}
			}
		}
		failIfAny(failures);
		return results;
	}

	static void failIfAny(List<String> failures) {
		if (!failures.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, String.join("\n", failures));
		}
	}

	@Override
	public String toString() {
		return this.destination.toString();
	}

}
