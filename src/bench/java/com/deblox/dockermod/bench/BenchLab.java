package com.deblox.dockermod.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The hosts of {@code script/cluster}.
 */
final class BenchLab {

	private static final String SCRIPT = Path.of("script", "cluster").toAbsolutePath().toString();

	private static final long TIMEOUT_MINUTES = 10;

	private final List<BenchHost> hosts;

	private final Stock stock;

	private BenchLab(List<BenchHost> hosts) {
		this.hosts = hosts;
		this.stock = new Stock(hosts);
	}

	static BenchLab running() throws IOException {
		Map<String, String> env = env();
		Map<String, String> engines = pairs(env.getOrDefault("ENGINES", ""));
		List<BenchHost> hosts = new ArrayList<>();
		pairs(env.getOrDefault("NODES", "")).forEach((name, uri) -> hosts.add(new BenchHost(name,
				Endpoint.of(uri, env.get("TOKEN")), Endpoint.of(engines.getOrDefault(name, uri), null))));
		if (hosts.size() < 3) {
			throw new IOException("The cluster has " + hosts.size()
					+ " hosts, but the measurements need three: run script/cluster down, then script/bench again");
		}
		return new BenchLab(hosts);
	}

	List<BenchHost> hosts() {
		return this.hosts;
	}

	BenchHost first() {
		return this.hosts.getFirst();
	}

	/** The host whose node the measurements restart and kill. */
	BenchHost last() {
		return this.hosts.getLast();
	}

	Stock stock() {
		return this.stock;
	}

	LinuxProcess nodeProcess(BenchHost host) throws IOException {
		return new LinuxProcess(Long.parseLong(value("NODE_PIDS", host)));
	}

	/** Returns {@code null} for a build or a host without a name server. */
	@Nullable LinuxProcess nameServerProcess(BenchHost host) throws IOException {
		Path file = Path.of(URI.create(engineSocket(host)).getPath()).resolveSibling("names/process");
		return Files.exists(file) ? new LinuxProcess(Long.parseLong(Files.readAllLines(file).getFirst())) : null;
	}

	LinuxProcess engineProcess(BenchHost host) throws IOException {
		return new LinuxProcess(Long.parseLong(value("ENGINE_PIDS", host)));
	}

	/** The daemon's address for the docker command. */
	String engineAddress(BenchHost host) throws IOException {
		return value("ENGINES", host);
	}

	/** The address of the node's unix socket for the docker command. */
	String socketAddress(BenchHost host) throws IOException {
		return value("SOCKETS", host);
	}

	/** The address of the daemon's unix socket, which also works during a cut. */
	String engineSocket(BenchHost host) throws IOException {
		return socketAddress(host).replace("/api/docker.sock", "/docker.sock");
	}

	/**
	 * Runs a command in bash, where docker and dockermod use the node of the first host.
	 */
	void shell(String command) throws IOException {
		String socket = socketAddress(first());
		run(List.of("bash", "-ec",
				"eval \"$(script/cluster env)\"; export DOCKER_CONFIG=$LAB_DOCKER_CONFIG DOCKER_HOST=" + socket
						+ " DOCKERMOD_NODE=" + socket + "; " + command));
	}

	/** The folder in {@code dockermod.placement.shared-folders} of the lab's nodes. */
	static Path sharedFolder() throws IOException {
		return dockerConfig().resolveSibling("shared");
	}

	static Path dockerConfig() throws IOException {
		return Path.of(env().getOrDefault("LAB_DOCKER_CONFIG", ""));
	}

	private static String value(String variable, BenchHost host) throws IOException {
		String value = pairs(env().getOrDefault(variable, "")).get(host.name());
		if (value == null) {
			throw new IOException(host.name() + " does not run: it is not in " + variable);
		}
		return value;
	}

	private static Map<String, String> env() throws IOException {
		return pairs(script("env").lines());
	}

	private static Map<String, String> pairs(String list) {
		return pairs(Arrays.stream(list.split(" ", -1)));
	}

	private static Map<String, String> pairs(Stream<String> pairs) {
		Map<String, String> values = new LinkedHashMap<>();
		pairs.map((pair) -> pair.split("=", 2))
			.filter((pair) -> pair.length == 2)
			.forEach((pair) -> values.put(pair[0], pair[1].replace("\"", "")));
		return values;
	}

	/** Runs a command of {@code script/cluster}, and returns its output. */
	static String script(String... arguments) throws IOException {
		List<String> command = new ArrayList<>(List.of(SCRIPT));
		command.addAll(List.of(arguments));
		return run(command);
	}

	/** Runs a program, and returns its output. */
	static String run(List<String> command) throws IOException {
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES).execute(process::destroyForcibly);
		process.getOutputStream().close();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		try {
			if (process.waitFor() != 0) {
				throw new IOException(String.join(" ", command) + " failed: " + output.strip());
			}
			return output;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException(ex);
		}
	}

}
