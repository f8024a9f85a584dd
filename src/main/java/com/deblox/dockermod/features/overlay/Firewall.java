package com.deblox.dockermod.features.overlay;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.FirewallChain;
import com.deblox.dockermod.features.names.NameServer;

/**
 * Writes the iptables rules for the overlays. The drops are in the table {@code mangle},
 * which comes before the rules of other programs that accept a packet.
 */
final class Firewall {

	private static final List<String> PROTOCOLS = List.of("udp", "tcp");

	private Firewall() {
	}

	/** Returns all chains. Without networks, they are empty, which removes them. */
	static List<FirewallChain> chains(KernelState kernelState) {
		List<String> gateways = kernelState.networks()
			.stream()
			.map((network) -> toGateway(network) + " -s " + network.local().overlay().subnet())
			.toList();
		List<LocalNetwork> networks = kernelState.networks().stream().map(KernelState.Network::local).toList();
		// iptables changes the tables in this order, so the rules that remove notes must
		// come before those that write them
		return Stream
			.of(new FirewallChain("mangle", "PREROUTING", arriving(kernelState)),
					new FirewallChain("nat", "INPUT", DroppedPackets.after(gateways)),
					new FirewallChain("mangle", "INPUT",
							Stream.concat(DroppedPackets.before(gateways), forgedQueries(kernelState)).toList()),
					new FirewallChain("mangle", "POSTROUTING",
							Stream.concat(leaving().stream(), DroppedPackets.afterForward(networks)).toList()),
					new FirewallChain("mangle", "FORWARD", DroppedPackets.beforeForward(networks)),
					new FirewallChain("filter", "INPUT", accepted(kernelState)),
					new FirewallChain("nat", "PREROUTING", toServer(kernelState)),
					new FirewallChain("filter", "OUTPUT", answers(kernelState)),
					// older nodes have left rules in these
					new FirewallChain("nat", "POSTROUTING", List.of()),
					new FirewallChain("raw", "PREROUTING", List.of()), new FirewallChain("raw", "OUTPUT", List.of()))
			.map((chain) -> gateways.isEmpty() ? new FirewallChain(chain.table(), chain.hook(), List.of()) : chain)
			.toList();
	}

	/**
	 * Keeps strangers and containers away from the ports of VXLAN, because VXLAN trusts
	 * each packet.
	 */
	private static List<String> arriving(KernelState kernelState) {
		String inner = "-p udp --dport " + KernelState.INNER_PORT;
		String plain = "-p udp --dport " + KernelState.PLAIN_PORT;
		// match broadcasts, too, because the sockets of VXLAN receive them
		String local = " -m addrtype ! --dst-type UNICAST";
		List<String> rules = new ArrayList<>(
				List.of("-i " + KernelReconciler.TUNNEL + " " + inner + local + " -j RETURN",
						"-i " + KernelReconciler.TUNNEL + " -j DROP", inner + local + " -j DROP",
						inner + " -d " + KernelState.TUNNEL_ADDRESSES + " -j DROP",
						"-i br-+ " + plain + local + " -j DROP", "-i docker0 " + plain + local + " -j DROP"));
		for (KernelState.Host host : kernelState.hosts(false)) {
			// drop a container's packet to that host, where it would arrive with the
			// trusted address of this one
			rules.add(plain + " -d " + host.address() + " -j DROP");
		}
		kernelState.hosts(false).forEach((host) -> rules.add(plain + " -s " + host.address() + " -j RETURN"));
		rules.add(plain + local + " -j DROP");
		return rules;
	}

	/**
	 * Drops a packet for the tunnel if its route is missing, because it would leave the
	 * host in plain text.
	 */
	private static List<String> leaving() {
		return List.of("! -o " + KernelReconciler.TUNNEL + " -d " + KernelState.TUNNEL_ADDRESSES + " -p udp --dport "
				+ KernelState.INNER_PORT + " -j DROP");
	}

	/**
	 * Accepts the packets on the links inside the host, so that a firewall in the same
	 * table, such as ufw, needs no rules for them.
	 */
	private static List<String> accepted(KernelState kernelState) {
		List<String> rules = new ArrayList<>(
				List.of("-i " + KernelReconciler.TUNNEL + " -p udp --dport " + KernelState.INNER_PORT + " -j ACCEPT"));
		for (KernelState.Network network : kernelState.networks()) {
			PROTOCOLS.forEach((protocol) -> rules
				.add(toGateway(network) + " -p " + protocol + " --dport " + NameServer.PORT + " -j ACCEPT"));
			rules.add(toGateway(network) + " -p tcp --dport " + Neighbour.PROBE_PORT + " -j ACCEPT");
		}
		return rules;
	}

	/**
	 * Accepts a query only from the bridge of its source address, because the name server
	 * knows its clients by that address, and forwards their queries to the outside.
	 */
	private static Stream<String> forgedQueries(KernelState kernelState) {
		List<String> rules = new ArrayList<>();
		for (String protocol : PROTOCOLS) {
			String query = " -p " + protocol + " --dport " + NameServer.PORT;
			rules.add("-i lo" + query + " -j RETURN");
			rules.add("! -i br-+" + query + " -j DROP");
			kernelState.networks()
				.forEach((network) -> rules.add("! -i " + network.local().bridge() + " -s "
						+ network.local().overlay().subnet() + query + " -j DROP"));
		}
		return rules.stream();
	}

	/**
	 * Sends a DNS query for a gateway to the name server, at the address of the bridge
	 * from which it comes: a container can have left the network of that gateway.
	 */
	private static List<String> toServer(KernelState kernelState) {
		return kernelState.networks()
			.stream()
			.flatMap((network) -> PROTOCOLS.stream()
				.map((protocol) -> "-i br-+ -d " + network.local().gateway() + " -p " + protocol + " --dport "
						+ NameServer.DNS_PORT + " -j REDIRECT --to-ports " + NameServer.PORT))
			.toList();
	}

	private static List<String> answers(KernelState kernelState) {
		return kernelState.networks()
			.stream()
			.map((network) -> "-s " + network.local().gateway() + " -p udp --sport " + NameServer.PORT + " -j ACCEPT")
			.toList();
	}

	private static String toGateway(KernelState.Network network) {
		return "-i " + network.local().bridge() + " -d " + network.local().gateway();
	}

}
