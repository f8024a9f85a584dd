package com.deblox.dockermod.cli.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.install.Plan.Goal;
import com.deblox.dockermod.cli.install.Plan.Step;
import org.jspecify.annotations.Nullable;

/**
 * Turns the facts of all servers into a plan, or into all the reasons against one. The
 * first server decides which cluster is meant.
 */
final class Planner {

	static final String DEFAULT_NAME = "deblox";

	/** The package, its copy, Java's caches and Docker. */
	private static final int NEEDED_MEGABYTES = 1000;

	private final Goal goal;

	private final List<Facts> servers;

	private final Facts first;

	private final int clientPort;

	private final int nodePort;

	private final List<String> refusals = new ArrayList<>();

	private final List<String> warnings = new ArrayList<>();

	Planner(Goal goal, List<Facts> servers) {
		this.goal = goal;
		this.servers = servers;
		this.first = servers.getFirst();
		this.clientPort = this.first.number("client-port", Objects.requireNonNullElse(goal.port(), 8080));
		this.nodePort = this.first.number("node-port", 5701);
	}

	Plan plan(Set<String> reached) {
		AddressChoice addresses = new AddressChoice(this.servers, reached);
		// the node of the first server can be down
		List<ListedNode> others = this.servers.stream()
			.filter((server) -> this.first.isMember() && server.isMember() && !server.nodes().isEmpty())
			.limit(1)
			.flatMap((server) -> server.nodes().stream())
			.filter((node) -> this.servers.stream().noneMatch((server) -> server.hasAddress(node.address())))
			.toList();
		BackupChoice backups = BackupChoice.of(this.goal, this.servers, this.refusals::add);
		List<Step> steps = new ArrayList<>();
		for (Facts server : this.servers) {
			if (!server.has("architecture")) {
				refuse(server, "lacks apt, iproute2 or systemd: use Debian or Ubuntu, or run DockerMod's image there");
				continue;
			}
			checkName(server, others);
			List<String> packages = server.isMember() ? List.of() : checkNewcomer(server);
			if (server.isMember()) {
				checkMember(server);
			}
			checkTools(server, backups.setsUp(server));
			checkIngress(server);
			PackageFile file = chooseFile(server);
			try {
				steps.add(new Step(server, addresses.of(server), packages, file));
			}
			catch (IllegalArgumentException ex) {
				refuse(server, String.valueOf(ex.getMessage()));
			}
		}
		checkOthers(others, steps);
		if (this.goal.files().isEmpty()) {
			this.warnings.add(
					"There is no package, so each server keeps its version: to upgrade, run 'script/package', or name one with --package.");
		}
		Server.failIfAny(this.refusals);
		return new Plan(this.goal,
				this.first.isMember() ? this.first.get("cluster")
						: Objects.requireNonNullElse(this.goal.name(), DEFAULT_NAME),
				this.clientPort, this.nodePort, steps, others, backups, this.warnings);
	}

	private void checkName(Facts server, List<ListedNode> others) {
		String name = nameOf(server);
		Stream
			.concat(this.servers.subList(0, this.servers.indexOf(server))
				.stream()
				.filter((other) -> nameOf(other).equalsIgnoreCase(name))
				.map(Facts::toString),
					others.stream()
						.filter((node) -> node.isUp() && node.name().equalsIgnoreCase(name))
						.map((node) -> "the node at " + node.address()))
			.findFirst()
			.ifPresent((other) -> refuse(server, "is called " + name + ", and so is " + other
					+ ": name each server once, or rename one with 'hostnamectl set-hostname NAME'"));
	}

	private static String nameOf(Facts server) {
		return (server.nodes().size() == 1) ? server.nodes().getFirst().name()
				: server.findOwnNode().map(ListedNode::name).orElse(server.get("name"));
	}

	/** Returns the packages that it lacks. */
	private List<String> checkNewcomer(Facts server) {
		if (server.has("unfinished")) {
			refuse(server,
					"has packages whose installation has not finished: run 'dpkg --configure -a; apt-get --fix-broken install' there");
			return List.of();
		}
		Requirements requirements = new Requirements(server);
		requirements.obstacles(this.clientPort, this.nodePort).forEach((obstacle) -> refuse(server, obstacle));
		// whoever has installed the package by hand may need no deploys there
		requirements.obstaclesToDeploys()
			.forEach((obstacle) -> (server.has("version") ? this.warnings : this.refusals)
				.add(server + " " + obstacle + "."));
		return requirements.packages();
	}

	/** A node may do without them, unless it restores or makes backups. */
	private void checkTools(Facts server, boolean makesBackups) {
		Requirements requirements = new Requirements(server);
		List<String> ofBackups = (this.goal.preparesOnly() || makesBackups) ? this.refusals : this.warnings;
		requirements.findUnavailable()
			.ifPresent((lack) -> (server.has("version") ? ofBackups : this.refusals).add(server + " " + lack + "."));
		requirements.findOldRestic()
			.ifPresent((lack) -> ofBackups.add(server + " " + lack + (makesBackups ? ", or add --no-backups." : ".")));
	}

	private void checkIngress(Facts server) {
		for (String port : List.of("80", "443")) {
			if (this.goal.ingress() && server.has("port." + port) && !server.mayServeDomains()) {
				refuse(server, "has " + server.get("port." + port) + " at port " + port
						+ ", which domains need: stop that program, or leave out --ingress");
			}
		}
	}

	private void checkMember(Facts server) {
		String membership = "is in the cluster " + server.get("cluster");
		String leave = "run 'dockermod cluster leave' there";
		if (this.goal.preparesOnly()) {
			refuse(server, membership + ": leave out --prepare, or " + leave);
		}
		else if (!this.first.isMember()) {
			refuse(server, membership + ", and " + this.first
					+ " would create another: name it first to add the others to its cluster, or " + leave);
		}
		else if (!server.get("identity").equals(this.first.get("identity"))) {
			refuse(server, "is in another cluster than " + this.first + ": leave it out, or " + leave);
		}
		else if (this.goal.name() != null && !this.goal.name().equals(server.get("cluster"))) {
			refuse(server, membership + ", not in " + this.goal.name() + ": correct --name, or " + leave);
		}
		else if (this.goal.port() != null && this.goal.port() != this.clientPort) {
			refuse(server, membership + ", whose port is " + this.clientPort + ": leave out --port");
		}
	}

	private @Nullable PackageFile chooseFile(Facts server) {
		String installed = server.get("version");
		String wanted = this.goal.files().isEmpty() ? installed : this.goal.files().getFirst().version();
		if (server.has("version") && installed.equals(wanted)) {
			return null;
		}
		String architecture = server.get("architecture");
		PackageFile file = this.goal.files()
			.stream()
			.filter((one) -> one.architecture().equals(architecture))
			.findFirst()
			.orElse(null);
		if (!List.of("amd64", "arm64").contains(architecture)) {
			refuse(server, "has the architecture " + architecture + ": use a system for amd64 or arm64");
		}
		else if (file == null) {
			refuse(server, "needs a package " + (wanted.isEmpty() ? "" : "of " + wanted + " ") + "for " + architecture
					+ ": build it with 'script/package " + architecture + "', or name it with --package");
		}
		else if (!Versions.isAtLeast(server.get("libc"), file.libc())) {
			refuse(server, "has libc6 " + server.get("libc") + ", and the package needs " + file.libc()
					+ ": build it with 'script/package " + architecture + "'");
		}
		else if (Versions.ORDER.compare(installed, wanted) > 0 && !this.goal.allowsDowngrade()) {
			refuse(server, "has DockerMod " + installed + ", which is newer than " + wanted
					+ ": use a newer package, or roll back with --allow-downgrade");
		}
		else if (server.number("free", NEEDED_MEGABYTES) < NEEDED_MEGABYTES) {
			refuse(server, "has " + server.get("free") + " MB free in /usr or /var/tmp: make room for "
					+ NEEDED_MEGABYTES + " MB");
		}
		return file;
	}

	private void checkOthers(List<ListedNode> others, List<Step> steps) {
		boolean stopsNode = steps.stream()
			.anyMatch((step) -> step.restartsNode() && step.facts().findOwnNode().isPresent());
		for (ListedNode node : others) {
			if (stopsNode && !node.isUp()) {
				this.refusals.add("The node " + node.name()
						+ " is not up, and an upgrade would stop a second one: bring it back, name its server too, or run 'dockermod nodes unregister "
						+ node.name() + "'.");
			}
			else if (steps.stream().anyMatch((step) -> !step.version().equals(node.version()))) {
				this.warnings.add("The node " + node.name() + " keeps DockerMod " + node.version()
						+ ", because you have not named its server.");
			}
		}
	}

	private void refuse(Facts server, String reason) {
		this.refusals.add(server + " " + reason + ".");
	}

}
