package com.deblox.dockermod.cli.install;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.install.Plan.Step;
import com.deblox.dockermod.cli.servers.Destination;

/**
 * The servers that the user has named, and the network between them.
 */
record Servers(List<Server> all) {

	private static final int OVERLAY_PORT = 5702;

	static Servers logIn(List<Destination> destinations, CliEnvironment environment) {
		List<Server> servers = new ArrayList<>();
		List<String> failures = new ArrayList<>();
		for (Destination destination : destinations) {
			try {
				servers.add(Server.logIn(destination, environment));
			}
			catch (CommandException ex) {
				failures.add(ex.getMessage());
			}
		}
		Server.failIfAny(failures.stream().distinct().toList());
		return new Servers(servers);
	}

	Server of(Facts facts) {
		return this.all.stream()
			.filter((server) -> server.destination().equals(facts.destination()))
			.findFirst()
			.orElseThrow();
	}

	/**
	 * Finds the addresses at which all others reach a new server that has several. A
	 * private address can belong to a stranger in another network, so the host key must
	 * match.
	 */
	Set<String> findReached(List<Facts> servers) {
		Set<String> reached = new HashSet<>();
		for (Facts target : servers) {
			if (!target.isMember() && target.addresses().size() > 1) {
				List<String> addresses = target.addresses().stream().map(HostAddress::address).toList();
				List<String> ports = addresses.stream()
					.map((address) -> address + ":" + of(target).shell().sshPort())
					.toList();
				List<List<String>> views = Server.atOnce(
						servers.stream().filter((other) -> !other.equals(target)).toList(),
						(other) -> of(other).run("look for " + target, List.of("identify"), ports).lines().toList());
				addresses.stream()
					.filter((address) -> views.stream()
						.allMatch((view) -> view.contains(address + " " + target.get("key"))))
					.forEach(reached::add);
			}
		}
		return reached;
	}

	/**
	 * Fails if a port between a new server and another one is blocked.
	 * @param behindFirewalls whether to check the servers whose firewall the plan opens,
	 * or all others
	 */
	void checkPorts(Plan plan, boolean behindFirewalls) {
		List<String> blocked = new ArrayList<>();
		String fix = "open that in your provider's firewall and in the server's own rules";
		for (Step target : plan.steps()) {
			if (plan.opensFirewall(target) != behindFirewalls) {
				continue;
			}
			String name = target.facts().toString();
			String address = target.address().address();
			if (target.facts().findOwnNode().isPresent()) {
				blocked.addAll(findBlocked(plan.newcomers(), name, List.of(tcp(address, plan.nodePort())),
						fix + adviseOnNetwork(address)));
			}
			else if (!target.facts().isMember()) {
				Server server = of(target.facts());
				List<String> listener = server
					.run("listen at the node's ports", List.of("listen", tcp(address, plan.nodePort() - 1),
							tcp(address, plan.nodePort()), address + ":" + OVERLAY_PORT + "/udp"))
					.lines()
					.toList();
				try {
					blocked.addAll(findBlocked(plan.steps().stream().filter((step) -> !step.equals(target)).toList(),
							name, listener.subList(1, listener.size()),
							fix + ", or choose another address with " + name + "=ADDRESS"));
				}
				finally {
					server.run("free the node's ports", List.of("kill", listener.getFirst()));
				}
			}
		}
		plan.others()
			.stream()
			.filter((node) -> node.isUp() && !behindFirewalls)
			.forEach((node) -> blocked.addAll(findBlocked(plan.newcomers(), "The node " + node.name(),
					List.of(tcp(node.address(), plan.nodePort())),
					"name its server too if it has ufw or firewalld, or " + fix + adviseOnNetwork(node.address()))));
		Server.failIfAny(blocked);
	}

	private static String adviseOnNetwork(String member) {
		return new HostAddress("", member).isPublic() ? ""
				: ". If the new server is outside this private network, first " + HostAddress.CHANGE
						+ " on each member";
	}

	private static String tcp(String address, int port) {
		return address + ":" + port + "/tcp";
	}

	private List<String> findBlocked(List<Step> sources, String target, List<String> ports, String fix) {
		return Server.atOnce(sources, (source) -> {
			String blocked = of(source.facts()).run("check the ports", List.of("blocked"), ports)
				.lines()
				.sorted()
				.collect(Collectors.joining(", "));
			return blocked.isEmpty() ? ""
					: target + " cannot be reached from " + source.facts() + " at " + blocked + ": " + fix + ".";
		}).stream().filter((line) -> !line.isEmpty()).toList();
	}

}
