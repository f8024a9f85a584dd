package com.deblox.dockermod.cli.install;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.findings.Finding.Severity;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.install.Plan.Step;
import com.deblox.dockermod.cli.output.LinePrinter;

/**
 * Carries out a plan, and stops at the first failure.
 */
final class Installation {

	/** The check of doctor that reads the settings of its own host. */
	private static final String UNREADABLE_SETTINGS = "settings";

	private final Plan plan;

	private final Servers servers;

	private final LinePrinter out;

	private final Duration patience;

	/** The addresses of the nodes that must be up. */
	private final Set<String> expected = new TreeSet<>();

	/** {@code patience} is the time in which a node that has started must be well. */
	Installation(Plan plan, Servers servers, LinePrinter out, Duration patience) {
		this.plan = plan;
		this.servers = servers;
		this.out = out;
		this.patience = patience;
		plan.others().stream().filter(ListedNode::isUp).map(ListedNode::address).forEach(this.expected::add);
		plan.members()
			.forEach((step) -> step.facts().findOwnNode().map(ListedNode::address).ifPresent(this.expected::add));
	}

	void run() throws InterruptedException {
		this.plan.steps().stream().filter(this.plan::opensFirewall).forEach(this::openFirewall);
		this.servers.checkPorts(this.plan, true);
		for (Step member : this.plan.members()) {
			upgrade(member);
		}
		Server.atOnce(this.plan.newcomers(), this::install);
		if (this.plan.goal().preparesOnly()) {
			return;
		}
		for (Step newcomer : this.plan.newcomers()) {
			join(newcomer);
			await(newcomer, () -> findMissingNode(newcomer));
		}
		this.plan.steps().stream().filter(this.plan::addsUserToGroup).map(this::server).forEach(Server::addUserToGroup);
		if (this.plan.goal().ingress()) {
			serveDomains();
		}
	}

	private void openFirewall(Step step) {
		String firewall = step.facts().get("firewall");
		say(step, "adding rules to " + firewall + " …");
		server(step).run("add rules to " + firewall, List.of("open_" + firewall, step.address().networkInterface(),
				(this.plan.nodePort() - 1) + "-" + this.plan.nodePort()), this.plan.peersOf(step));
	}

	/** Returns whether it has installed DockerMod, which restarts an enabled node. */
	private boolean install(Step step) {
		PackageFile file = step.file();
		if (file != null || !step.packages().isEmpty()) {
			say(step, "installing, which can take some minutes …");
			server(step).run("install the packages",
					List.of("install_packages", (file != null) ? server(step).shell().upload(file.path()) : ""),
					step.packages());
		}
		return file != null;
	}

	/** Also checks a server at which an earlier upgrade has stopped. */
	private void upgrade(Step step) throws InterruptedException {
		Server server = server(step);
		// a node that is down cannot tell which errors the cluster had before
		if (step.restartsNode() && step.facts().findOwnNode().isPresent()) {
			Map<String, String> errors = errors(step);
			if (errors.containsKey(UNREADABLE_SETTINGS)) {
				throw new CommandException(ExitStatus.FAILED, server
						+ " would not start its node again, so correct this first: " + errors.get(UNREADABLE_SETTINGS));
			}
			server.run("note its errors", List.of("begin_upgrade"), List.copyOf(errors.keySet()));
		}
		List<String> known = server.run("read its errors", List.of("pending_upgrade"))
			.lines()
			.map(String::strip)
			.toList();
		if (step.restartsNode()) {
			server.run("start the node with DockerMod " + step.version(),
					List.of("start_node", install(step) ? "start" : "restart"));
		}
		await(step,
				() -> findMissingNode(step).or(() -> known.isEmpty() ? Optional.empty() : findNewError(step, known)));
		if (step.restartsNode() || !known.isEmpty()) {
			server.run("note its upgrade", List.of("end_upgrade"));
			say(step, "the node is well, with DockerMod " + step.version() + ".");
		}
	}

	private void join(Step step) {
		boolean tlsOnly = step.isTlsOnly();
		if (step.equals(this.plan.first())) {
			say(step, "creating the cluster …");
			server(step).run("create the cluster",
					List.of("dockermod", "cluster", "create", "--name", this.plan.cluster(), "--port",
							String.valueOf(this.plan.clientPort()), "--interface", step.networkInterface()),
					tlsOnly ? List.of("--tls-only") : List.of());
		}
		else {
			say(step, "joining the cluster …");
			server(step).join(
					server(this.plan.first()).run("invite " + step.facts(), List.of("dockermod", "cluster", "invite")),
					step.networkInterface(), tlsOnly);
		}
	}

	private void serveDomains() {
		List<ListedNode> nodes = server(this.plan.first()).nodes();
		for (Step step : this.plan.steps()) {
			say(step, "starting the proxy for domains …");
			if (step.facts().has("firewall")) {
				server(step).run("open ports 80 and 443", List.of("open_ingress_" + step.facts().get("firewall")));
			}
			server(step).run("serve domains", List.of("node", "ingress", "add"),
					nodes.stream()
						.filter((node) -> node.isUp() && node.address().equals(step.address().address()))
						.map(ListedNode::name)
						.toList());
		}
	}

	private void await(Step step, Supplier<Optional<String>> check) throws InterruptedException {
		this.expected.add(step.address().address());
		server(step).await(this.patience, check);
	}

	private Optional<String> findMissingNode(Step step) {
		Map<String, String> versions = new HashMap<>();
		server(step).nodes()
			.stream()
			.filter(ListedNode::isUp)
			.forEach((node) -> versions.put(node.address(), node.version()));
		String own = versions.get(step.address().address());
		if (own != null && !own.equals(step.version())) {
			return Optional.of("its node still runs " + own);
		}
		return this.expected.stream()
			.filter((address) -> !versions.containsKey(address))
			.findFirst()
			.map((address) -> "it finds no node that is up at " + address);
	}

	private Optional<String> findNewError(Step step, List<String> known) {
		return errors(step).entrySet()
			.stream()
			.filter((error) -> !known.contains(error.getKey()))
			.map(Map.Entry::getValue)
			.findFirst();
	}

	/** Returns the errors of doctor by check and node, since their words can change. */
	private Map<String, String> errors(Step step) {
		return server(step).doctor()
			.path("findings")
			.valueStream()
			.map(Finding::of)
			.filter((finding) -> finding.severity() == Severity.ERROR)
			.collect(Collectors.toMap((finding) -> (finding.check() + " " + finding.node()).strip(), Finding::what,
					(one, other) -> one));
	}

	private Server server(Step step) {
		return this.servers.of(step.facts());
	}

	private synchronized void say(Step step, String progress) {
		this.out.printNow(step.facts() + ": " + progress);
	}

}
