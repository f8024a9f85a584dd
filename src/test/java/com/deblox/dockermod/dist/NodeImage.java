package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.docs.Page;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;

/**
 * The Dockerfile's image and containers of it on the lab's hosts, created by the commands
 * of {@code docs/operate/image.md}, in the order in which they stand there.
 *
 * @param folder where each host has a folder of its own
 */
record NodeImage(Lab lab, Path folder) {

	/** The user that the image runs as. */
	static final String USER = "5701";

	private static final String SOCKET = "/var/run/docker.sock";

	private static final String TAG = "dockermod";

	private static final String TRIED = "dockermod";

	private static final List<String> BASES = List.of("node:26-trixie-slim", "debian:13-slim");

	/**
	 * Builds the image on the first host from the build output of this clone, and copies
	 * it to the others.
	 */
	void build() {
		// the hosts cannot download it
		sh("cp " + Docker.CONFIG + "/cli-plugins/docker-compose target");
		this.lab.run("base-image", "node1");
		BASES.forEach((base) -> sh(docker("node1") + " tag dockermod-base " + base));
		follow(0, "node1", Path.of(""));
		for (String other : Lab.NODES.subList(1, Lab.NODES.size())) {
			sh(docker("node1") + " save " + TAG + " | " + docker(other) + " load -q");
		}
	}

	/** Builds it on the first host, from the sources in a git URL. */
	void buildFromUrl() throws IOException {
		this.lab.run("base-image", "node1");
		try (ImageSources sources = new ImageSources(of("sources"), "unix://" + socket("node1"), address("node1"))) {
			run("DOCKER_CONFIG=" + this.lab.dockerConfig(), "node1", this.folder,
					commands(1).replace("https://github.com/deblox/dockermod.git", sources.url()));
		}
	}

	/** Starts a standalone node on loopback. */
	void tryOut(String name) {
		follow(2, name, Path.of(""));
	}

	/** Lists the nodes with the command inside the standalone node's container. */
	String nodes(String name) {
		return follow(3, name, Path.of(""));
	}

	/** Creates what is the same on all hosts. */
	void makeSecrets() throws IOException {
		follow(4, "node1", of("node1"));
		for (String other : Lab.NODES.subList(1, Lab.NODES.size())) {
			for (String file : List.of("secret", "token")) {
				Files.copy(of("node1").resolve(file), of(other).resolve(file));
			}
		}
	}

	/**
	 * Starts a node of the cluster.
	 * @param name the host
	 * @return the node in the container
	 */
	LabNode start(String name) throws IOException {
		writeFiles(name);
		follow(5, name, of(name));
		return nodeOf(name);
	}

	private void writeFiles(String name) throws IOException {
		Path own = of(name);
		String compose = Files.readString(Path.of("compose.yaml"));
		Files.writeString(own.resolve("compose.yaml"), compose.replace(SOCKET + ":", socket(name) + ":"));
		Files.writeString(own.resolve("hazelcast.yaml"), discovery(name));
	}

	private LabNode nodeOf(String name) throws IOException {
		return new LabNode(name, this.lab.node(name).uri(), Files.readString(of(name).resolve("token")).strip());
	}

	/** Starts a node and its name server, from the extended image of the page. */
	LabNode startWithSpreadNetworks(String name) throws IOException {
		Path own = of(name);
		Page.Fence extension = Page.run("image")
			.findFirst()
			.orElseThrow()
			.fences()
			.stream()
			.filter((fence) -> fence.language().equals("dockerfile"))
			.findFirst()
			.orElseThrow();
		// the lab's base has the packages already, and the hosts reach no mirror
		Files.writeString(of("extended").resolve("Dockerfile"),
				extension.content().replaceFirst("apt-get update .* chown", "chown"));
		run("DOCKER_BUILDKIT=0", name, of("extended"), "docker build -t " + TAG + " .");
		Files.writeString(own.resolve("compose.override.yaml"), """
				services:
				  dockermod: {user: "0", cap_add: [NET_ADMIN], environment: {DOCKERMOD_OVERLAY_ENCRYPTED: "false"}}
				""");
		writeFiles(name);
		run("DOCKER_BUILDKIT=0", name, own, commands(5).replace("chown 5701", "chown 0")
			.replace("docker compose up", "echo COMPOSE_PROFILES=spread >>.env\ndocker compose up"));
		return nodeOf(name);
	}

	void compose(String name, String words) throws IOException {
		run("DOCKER_BUILDKIT=0", name, of(name), "docker compose " + words);
	}

	/** Backs a node up, removes it with its volumes, and restores it. */
	void restoreFromBackup(String name) throws IOException {
		follow(6, name, of(name));
		run("DOCKER_BUILDKIT=0", name, of(name), "docker compose down --volumes");
		follow(7, name, of(name));
	}

	/** Returns the output of a command in the node's container. */
	String exec(String name, String command) {
		return sh(docker(name) + " exec " + container(name) + " " + command).strip();
	}

	/** Formats a property of the node's container with a template of Docker. */
	String inspect(String name, String template) {
		return sh(docker(name) + " inspect -f '" + template + "' " + container(name)).strip();
	}

	/** As {@code docker stop} does. */
	String stop(String name) {
		sh(docker(name) + " stop -t 60 " + container(name));
		return inspect(name, "{{.State.ExitCode}}");
	}

	void removeTried(String name) {
		sh(docker(name) + " rm -f -v " + TRIED);
	}

	void remove() {
		sh("rm -f target/docker-compose");
		for (String name : Lab.NODES) {
			sh(docker(name) + " ps -aq | xargs -r " + docker(name) + " rm -f -v; " + docker(name)
					+ " volume prune -af; " + docker(name) + " rmi -f " + TAG + " dockermod-base "
					+ String.join(" ", BASES) + "; " + docker(name) + " image prune -f");
		}
	}

	/** Runs one of the page's fences as on a host: with its daemon, and its address. */
	private String follow(int fence, String name, Path folder) {
		return run("DOCKER_BUILDKIT=0", name, folder, commands(fence));
	}

	private static String commands(int fence) {
		Page page = Page.run("image").findFirst().orElseThrow();
		return String.join("\n", page.commands("image").get(fence).text());
	}

	private String run(String variable, String name, Path folder, String commands) {
		return sh(
				"set -e; export " + variable + " DOCKER_HOST=unix://" + socket(name) + "; cd " + folder.toAbsolutePath()
						+ "\n" + commands.lines().map((line) -> on(name, line)).collect(Collectors.joining("\n")));
	}

	/** Adapts a line to a host of the lab, whose compose is {@code docker-compose}. */
	private String on(String name, String line) {
		return line.replace("docker compose ", "docker-compose ")
			.replace("192.168.1.10", address(name))
			.replace(SOCKET + ":", socket(name) + ":")
			.replace("-Lc %g " + SOCKET, "-Lc %g " + socket(name));
	}

	/** Returns the id of the only container of the image on a host. */
	private String container(String name) {
		return sh(docker(name) + " ps -aq --no-trunc --filter ancestor=" + TAG).strip();
	}

	private Path of(String name) throws IOException {
		return Files.createDirectories(this.folder.resolve(name));
	}

	private String docker(String name) {
		return "docker -H unix://" + socket(name);
	}

	private String socket(String name) {
		return this.lab.engineSocket(name).replaceFirst("^unix://", "");
	}

	private String address(String name) {
		return this.lab.node(name).address();
	}

	private String discovery(String name) {
		StringBuilder members = new StringBuilder();
		Lab.NODES.forEach((each) -> members.append("          - ").append(address(each)).append("\n"));
		return """
				hazelcast:
				  network:
				    port:
				      port: 5701
				      auto-increment: false
				    interfaces:
				      enabled: true
				      interfaces:
				        - %s
				    join:
				      tcp-ip:
				        enabled: true
				        connection-timeout-seconds: 2
				        member-list:
				""".formatted(address(name)) + members;
	}

	private static String sh(String line) {
		return Lab.execute(List.of("sh", "-c", line));
	}

}
