package com.deblox.dockermod.cli.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a server needs before it joins a cluster, and which packages provide it.
 */
record Requirements(Facts server) {

	private static final String DOCKER = "20.10";

	private static final String COMPOSE = "2.26";

	private static final String RESTIC = "0.14";

	private static final String FROM_DOCKER = "install docker-ce and docker-compose-plugin from https://docs.docker.com/engine/install/";

	/** Returns the missing packages that the distribution has. */
	List<String> packages() {
		List<String> packages = new ArrayList<>();
		if (!hasDocker()) {
			packages.addAll(List.of("docker.io", "docker-cli", "docker-buildx", "apparmor"));
		}
		else if (!this.server.has("buildx")) {
			// without it, compose 5 takes the classic builder, which lacks RUN --mount
			Stream.of("docker-buildx-plugin", "docker-buildx")
				.filter((name) -> this.server.has("offer." + name))
				.findFirst()
				.ifPresent(packages::add);
		}
		findComposePackage().ifPresent(packages::add);
		packages.addAll(List.of("ca-certificates", "iptables", "zstd", "sqlite3", "restic", "git", "openssh-client"));
		packages.addAll(this.server.all("lacks"));
		return packages.stream().distinct().filter((name) -> this.server.has("offer." + name)).toList();
	}

	/** Says which needed packages it cannot get. */
	Optional<String> findUnavailable() {
		List<String> missing = this.server.all("lacks")
			.stream()
			.filter((name) -> !this.server.has("offer." + name))
			.toList();
		if (missing.isEmpty()) {
			return Optional.empty();
		}
		String lack = "lacks " + String.join(", ", missing);
		if (this.server.isMember()) {
			return Optional.of(lack + ": run 'apt-get install " + String.join(" ", missing) + "' there");
		}
		return Optional.of(lack + (this.server.all("restarts-docker").containsAll(missing)
				? ", for which apt would change and restart Docker: finish its upgrade yourself first"
				: ", which apt does not offer" + this.server.quote("apt-error")
						+ ": repair apt's sources there, or install that yourself"));
	}

	Optional<String> findOldRestic() {
		return Optional.of(this.server.get(this.server.has("restic") ? "restic" : "offer.restic"))
			.filter((version) -> !version.isEmpty() && !Versions.isAtLeast(version, RESTIC))
			.map((version) -> (this.server.has("restic") ? "has" : "would get") + " restic " + version
					+ ", and backups need " + RESTIC
					+ " or later: put a release from https://restic.net into /usr/local/bin there");
	}

	private String adviseOnApt() {
		return this.server.has("apt-error") ? this.server.quote("apt-error") + ": make 'apt-get update' work there"
				: ": " + FROM_DOCKER;
	}

	private boolean hasDocker() {
		return this.server.has("dockerd") || this.server.has("docker");
	}

	/** An installed compose is never replaced. */
	private Optional<String> findComposePackage() {
		return Stream.of("docker-compose-plugin", "docker-compose-v2", "docker-compose")
			.filter((name) -> !this.server.has("compose")
					&& Versions.isAtLeast(this.server.get("offer." + name), COMPOSE))
			.findFirst();
	}

	private List<String> obstaclesOfDocker() {
		List<String> obstacles = new ArrayList<>();
		if (this.server.has("snap")) {
			obstacles.add(
					"has Docker from snap, in which deploys and domains do not work: save the data of its containers, and run 'snap remove docker', which deletes them. This command then installs another Docker");
		}
		else if (!hasDocker() && !Versions.isAtLeast(this.server.get("offer.docker.io"), DOCKER)) {
			obstacles.add("has no Docker, and apt offers no docker.io " + DOCKER + " or later" + adviseOnApt());
		}
		else if (hasDocker() && !this.server.has("docker")) {
			obstacles.add("has a Docker that does not answer 'docker version'" + this.server.quote("docker-error")
					+ ": start it with 'systemctl start docker'");
		}
		else if (hasDocker() && !Versions.isAtLeast(this.server.get("docker"), DOCKER)) {
			obstacles.add("runs Docker " + this.server.get("docker") + ": upgrade it to " + DOCKER + " or later");
		}
		return obstacles;
	}

	/** Says why no node can run there, in sentences without their subject. */
	List<String> obstacles(int clientPort, int nodePort) {
		List<String> obstacles = new ArrayList<>(obstaclesOfDocker());
		for (int port : List.of(clientPort, nodePort - 1, nodePort)) {
			// a node that runs beside that program has a port of its own in its settings
			if (this.server.has("port." + port) && !(port == clientPort && this.server.has("nodes"))) {
				obstacles.add("has " + this.server.get("port." + port) + " at port " + port
						+ ", which the node needs: stop that program"
						+ ((port == clientPort) ? ", or give a new cluster another port with --port" : ""));
			}
		}
		if (this.server.has("identity") || this.server.nodes().size() > 1) {
			obstacles.add(
					"has a node whose cluster was set up without 'dockermod cluster': upgrade it with apt, or remove its secret and its settings in /etc/dockermod");
		}
		return obstacles;
	}

	/** Says why a node could run there, but could not deploy. */
	List<String> obstaclesToDeploys() {
		List<String> obstacles = new ArrayList<>();
		if (!this.server.has("landlock")) {
			obstacles.add(
					"has a kernel without Landlock, as Raspberry Pi OS has, so it cannot deploy: boot Linux 5.13 or later with Landlock, such as Debian's or Ubuntu's kernel");
		}
		if (!Versions.isAtLeast(this.server.get("compose"), COMPOSE) && findComposePackage().isEmpty()) {
			obstacles.add("needs compose " + COMPOSE + " or later, but "
					+ (this.server.has("compose") ? "has " + this.server.get("compose") + ": upgrade it"
							: "apt offers none that fits" + adviseOnApt()));
		}
		return obstacles;
	}

}
