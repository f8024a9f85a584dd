package com.deblox.dockermod.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The hosts that {@code script/cluster} runs, and what can be done to them.
 */
public final class Lab {

	public static final List<String> NODES = List.of("node1", "node2", "node3");

	private static final Path SCRIPT = Path.of("script", "cluster").toAbsolutePath();

	private static final long VERB_SECONDS = 180;

	private volatile Map<String, String> env = Map.of();

	private Lab() {
	}

	/** The lab that is up. */
	public static Lab running() {
		Lab lab = new Lab();
		lab.refresh();
		return lab;
	}

	/** Runs a subcommand of the script, waits until it exits, and returns its output. */
	public String run(String... words) {
		List<String> command = new ArrayList<>(List.of(SCRIPT.toString()));
		command.addAll(List.of(words));
		return execute(command);
	}

	/** Starts a program in a shell of a host, and writes its output to a file. */
	public Process startOn(String node, Path output, String... words) throws IOException {
		ProcessBuilder program = new ProcessBuilder(SCRIPT.toString(), "shell", node);
		program.command().addAll(List.of(words));
		return program.redirectErrorStream(true).redirectOutput(output.toFile()).start();
	}

	/** Restarts a node with {@code HTTPS_PROXY}, until its next start. */
	public void restartWithProxy(String node, String proxy) {
		execute(List.of("env", "DOCKERMOD_LAB_PROXY=" + proxy, SCRIPT.toString(), "restart", node));
	}

	/**
	 * Starts a node with another build than the others'.
	 * @param build the folder of its application
	 * @param words the node, and the arguments of its start
	 * @return what was printed
	 */
	public String start(Path build, String... words) {
		List<String> command = new ArrayList<>(
				List.of("env", "DOCKERMOD_LAB_BUILD=" + build, SCRIPT.toString(), "start"));
		command.addAll(List.of(words));
		return execute(command);
	}

	/**
	 * The folder of the application that a node runs.
	 * @param name the node
	 */
	public Path build(String name) {
		try {
			for (String word : Files.readString(Path.of("/proc", Long.toString(nodePid(name)), "cmdline"))
				.split("\0", -1)) {
				if (word.endsWith("/dockermod.jar")) {
					return Objects.requireNonNull(Path.of(word).getParent());
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		throw new IllegalStateException(name + " does not run from a jar");
	}

	/** Restores whatever a test left down: nodes, engines, hosts, links. */
	public void repair() {
		run("up");
		refresh();
	}

	/**
	 * Replaces the map as a whole, because a waiting thread may be interrupted while it
	 * reads.
	 */
	private void refresh() {
		Map<String, String> env = new LinkedHashMap<>();
		for (String exported : run("env").lines().toList()) {
			String line = exported.replaceFirst("^export ", "");
			int equals = line.indexOf('=');
			if (equals > 0) {
				env.put(line.substring(0, equals), line.substring(equals + 1).replace("\"", ""));
			}
		}
		this.env = env;
	}

	/**
	 * Returns the path of an archive with the stand-ins for the public images of the
	 * pages.
	 */
	public String standIns(String... names) {
		return run(Stream.concat(Stream.of("stand-ins"), Stream.of(names)).toArray(String[]::new)).strip()
			.lines()
			.toList()
			.getLast();
	}

	public String token() {
		return value("TOKEN");
	}

	public String metricsToken() {
		return value("METRICS_TOKEN");
	}

	public String registry() {
		return value("REGISTRY");
	}

	public LabNode node(String name) {
		return new LabNode(name, of("NODES", name), token());
	}

	/** Runs the ordinary docker command through a node's unix socket. */
	public Docker docker(String node, String... words) {
		return Docker.run(of("SOCKETS", node), null, words);
	}

	/**
	 * Runs compose v2 in the folder of a project through a node's unix socket.
	 * @param project the folder, with its compose file
	 * @param words the command of compose, with its options
	 */
	public Docker compose(String node, Path project, String... words) {
		List<String> command = new ArrayList<>(List.of("docker", "compose", "--project-directory", project.toString()));
		command.addAll(List.of(words));
		return Docker.other(of("SOCKETS", node), command.toArray(String[]::new));
	}

	/**
	 * A folder for DOCKER_CONFIG, in which the docker command finds compose and buildx.
	 */
	public String dockerConfig() {
		return value("LAB_DOCKER_CONFIG");
	}

	/** The folder with the files of all hosts. */
	public Path folder() {
		return Objects.requireNonNull(Path.of(dockerConfig()).getParent());
	}

	public String socket(String node) {
		return of("SOCKETS", node);
	}

	/** The address of a host's daemon itself, without its node. */
	public String engineSocket(String node) {
		return socket(node).replace("/api/docker.sock", "/docker.sock");
	}

	public long enginePid(String name) {
		refresh();
		return Long.parseLong(of("ENGINE_PIDS", name));
	}

	public LabDaemon engine(String name) {
		return new LabDaemon(name, of("ENGINES", name).replace("tcp://", "http://"));
	}

	public List<LabNode> nodes() {
		return NODES.stream().map(this::node).toList();
	}

	public List<LabDaemon> engines() {
		return NODES.stream().map(this::engine).toList();
	}

	public long nodePid(String name) {
		refresh();
		return Long.parseLong(of("NODE_PIDS", name));
	}

	private String of(String list, String name) {
		for (String pair : value(list).split(" ", -1)) {
			if (pair.startsWith(name + "=")) {
				return pair.substring(name.length() + 1);
			}
		}
		throw new IllegalStateException(name + " is not in " + list + ": " + this.env);
	}

	private String value(String name) {
		String value = this.env.get(name);
		if (value == null) {
			throw new IllegalStateException(name + " is not in the lab's env: " + this.env.keySet());
		}
		return value;
	}

	public static String execute(List<String> command) {
		try {
			Process process = new ProcessBuilder(command).redirectErrorStream(true)
				.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
				.start();
			String output = new String(process.getInputStream().readAllBytes(),
					java.nio.charset.StandardCharsets.UTF_8);
			if (!process.waitFor(VERB_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
				throw new IllegalStateException(command + " failed:\n" + output);
			}
			return output;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Whether this kernel has Landlock, without which the nodes refuse to run compose.
	 */
	public static boolean hasLandlock() {
		return Integer.parseInt(execute(List.of("perl", "-e", "print syscall 444, 0, 0, 1")).strip()) > 0;
	}

}
