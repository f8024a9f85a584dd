package com.deblox.dockermod.cli.install;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.servers.Destination;
import com.deblox.dockermod.cli.servers.RootShell;
import tools.jackson.databind.JsonNode;

import org.springframework.core.io.ClassPathResource;

/** A server, with the functions of the scripts in the resource folder {@code install}. */
public record Server(RootShell shell) {

	/** The time in which a node that has started must be well. */
	static final Duration PATIENCE = Duration.ofMinutes(3);

	private static final Duration POLL = Duration.ofSeconds(2);

	private static final int MAX_PARALLEL = 8;

	public static Server logIn(Destination destination, CliEnvironment environment) {
		return new Server(RootShell.logIn(destination, environment));
	}

	public Destination destination() {
		return this.shell.destination();
	}

	void addUserToGroup() {
		run("add your user to the group docker", List.of("gpasswd", "--add", this.shell.user(), "docker"));
		this.shell.endLogin();
	}

	Facts facts() {
		return Facts.parse(destination(), run("check the server", List.of("facts", this.shell.user())));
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
	void join(String invitation, String networkInterface, boolean tlsOnly) {
		run("join the cluster", List.of("join_cluster", invitation, "--interface", networkInterface),
				tlsOnly ? List.of("--tls-only") : List.of());
	}

	/**
	 * Joins a restored cluster, with what an invitation lacks: the limits, and the
	 * further lines of the secret and the token. A member keeps its limits.
	 */
	public void joinRestored(String invitation, boolean tlsOnly, String limits, List<String> secrets,
			List<String> tokens) {
		run("write limits.yaml", List.of("write_limits", limits));
		join(invitation, destination().networkInterface(), tlsOnly);
		completeSecret("secret", secrets);
		completeSecret("token", tokens);
	}

	private void completeSecret(String file, List<String> lines) {
		if (lines.size() > 1) {
			run("write the " + file, List.of("replace_secret", file, String.join("\n", lines)));
		}
	}

	/**
	 * Runs a program or a function of the scripts, and returns its output.
	 * @param purpose completes "could not …"
	 */
	public String run(String purpose, List<String> words) {
		return this.shell.run(purpose, script("facts.sh") + script("changes.sh"), words);
	}

	String run(String purpose, List<String> words, List<String> more) {
		return run(purpose, Stream.concat(words.stream(), more.stream()).toList());
	}

	private static String script(String name) {
		try {
			return new ClassPathResource("install/" + name).getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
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
		return this.shell.toString();
	}

}
