package com.deblox.dockermod.cli.install;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.ClusterNotice;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.KnownServers;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.servers.Destination;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod cluster remove}: takes a server out, through the logins of a context.
 */
@Command(name = "remove",
		description = "Takes an empty server out of the cluster of a context over ssh. The other servers drop it from their member lists and firewalls, and restart their nodes one after the other. Their containers keep running.",
		exitCodeList = { "0:the server is out", "1:the cluster still needs the server, or a step failed",
				"2:wrong usage", "3:no node answered" })
public final class RemoveCommand implements Callable<Integer> {

	@Spec
	@SuppressWarnings("NullAway.Init")
	private CommandSpec spec;

	@Parameters(paramLabel = "NODE",
			description = "The name of its node, or the address of a server that is unregistered already")
	private String target = "";

	@Option(names = { "-y", "--yes" }, description = "Do not ask in a terminal")
	private boolean yes;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	private final Map<NodeAddress, Facts> facts = new LinkedHashMap<>();

	private final Servers servers = new Servers(new ArrayList<>());

	@Override
	public Integer call() throws InterruptedException {
		List<NodeAddress> logins = KnownServers.loginsOf(command());
		if (logins.isEmpty()) {
			throw new CommandException(ExitStatus.USAGE,
					"This command needs the logins at all servers: name the context of 'dockermod cluster install' with --context");
		}
		String aftermath = "Nothing was changed.";
		try {
			Facts member = logIn(logins);
			RemovalPlan plan = RemovalPlan.of(this.target, member, List.copyOf(this.facts.values()));
			ListedNode node = plan.node();
			if (node != null && node.isUp()) {
				checkUnused(node.name());
				plan.checkBackups((server) -> this.servers.of(server).backups());
			}
			say("The plan:\n   " + String.join("\n   ", plan.describe()));
			if (this.dryRun) {
				return ExitStatus.SUCCESS;
			}
			if (!this.yes && command().environment().terminal()
					&& !new ClusterNotice(command()).confirms("Go on? [y/N] ")) {
				throw new CommandException(ExitStatus.FAILED, "You have not agreed to the plan.");
			}
			aftermath = "The command has stopped here. Fix that, and go on with 'dockermod cluster remove "
					+ plan.address() + "'.";
			remove(plan, member.number("node-port", 5701));
			say(this.target + " is out of the cluster.");
			return ExitStatus.SUCCESS;
		}
		catch (CommandException ex) {
			throw new CommandException(ex.status(), ex.getMessage() + "\n" + aftermath, ex);
		}
	}

	/** Returns the server that has proven to be in the context's cluster. */
	private Facts logIn(List<NodeAddress> logins) {
		NodeAddress proven = command().node().address();
		for (NodeAddress login : logins) {
			try {
				Server server = Server.logIn(Destination.of(login), command().environment());
				this.facts.put(login,
						Facts.parse(server.destination(), server.run("check the server", List.of("member_facts"))));
				this.servers.all().add(server);
			}
			catch (CommandException ex) {
				if (login.equals(proven)) {
					throw ex;
				}
				// the plan fails if it needs this server
				command().err().printNow("Warning: " + ex.getMessage());
			}
		}
		return Objects.requireNonNull(this.facts.get(proven));
	}

	private void checkUnused(String node) {
		List<String> refusals = new ArrayList<>();
		if (!new DryRun(command()).preview(DockerPath.of("cluster", "nodes", node, "drain", "preview"), null)
			.path("moves")
			.isEmpty()) {
			refusals.add(node + " still has projects, containers or volumes: move them with 'dockermod nodes drain "
					+ node + " --move'.");
		}
		for (JsonNode container : command().node().get(DockerPath.of("cluster", "restarts")).path("containers")) {
			if (CliJson.texts(container, "witnesses").contains(node)) {
				String name = CliJson.text(container, "name");
				refusals.add(node + " is a witness of " + name
						+ ": name others in dockermod.restart.witnesses, and run 'dockermod failover --force " + name
						+ "'.");
			}
		}
		Server.failIfAny(refusals);
	}

	private void remove(RemovalPlan plan, int port) throws InterruptedException {
		ListedNode node = plan.node();
		Facts leaver = plan.leaver();
		List<String> close = List.of("close_firewall", (port - 1) + "-" + port);
		if (leaver != null) {
			if (node != null && leaver.isMember()) {
				command().node().post(DockerPath.of("cluster", "nodes", node.name(), "drain"));
				// a deploy may have used it since the plan
				checkUnused(node.name());
				say(leaver + ": leaving the cluster …");
				this.servers.of(leaver).run("leave the cluster", List.of("leave_cluster"));
			}
			this.servers.of(leaver).run("remove the firewall rules", close);
		}
		if (node != null) {
			unregister(node.name(), this.servers.of(plan.remaining().values().iterator().next()));
		}
		KnownServers.keepOnly(this.facts.entrySet()
			.stream()
			.filter((login) -> plan.remaining().containsValue(login.getValue()))
			.map(Map.Entry::getKey)
			.toList(), command());
		for (Facts other : plan.remaining().values()) {
			say(other + ": forgetting " + plan.address() + " …");
			Server server = this.servers.of(other);
			server.run("remove the firewall rules", close, List.of(plan.address()));
			if (plan.restarts(other)) {
				forget(plan, server, port);
			}
		}
	}

	/** A node that is not lost yet would only leave the pool. */
	private void unregister(String name, Server server) throws InterruptedException {
		server.await(Server.PATIENCE,
				() -> server.nodes()
					.stream()
					.filter((node) -> node.name().equals(name) && !node.isLost())
					.findFirst()
					.map((node) -> "it still has the member " + name));
		server.run("unregister " + name, List.of("unregister_node", name))
			.lines()
			.filter((line) -> !line.startsWith(ClusterNotice.START))
			.map(CliJson::printable)
			.forEach(this::say);
	}

	private static void forget(RemovalPlan plan, Server server, int port) throws InterruptedException {
		Set<String> addresses = plan.remaining().keySet();
		server.run("change its member list", List.of("forget_member", plan.address()),
				addresses.stream().map((address) -> address + ":" + port).toList());
		server.await(Server.PATIENCE, () -> {
			List<String> up = server.nodes().stream().filter(ListedNode::isUp).map(ListedNode::address).toList();
			return addresses.stream()
				.filter((address) -> !up.contains(address))
				.findFirst()
				.map((address) -> "it finds no node that is up at " + address);
		});
	}

	private Invocation command() {
		return (Invocation) this.spec.root().userObject();
	}

	private void say(String text) {
		text.lines().forEach(command().out()::printNow);
	}

}
