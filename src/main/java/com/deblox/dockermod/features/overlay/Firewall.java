package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the iptables rules for the overlays. They are in chains of their own, and one
 * call replaces all of them. The drops are in the table {@code mangle}, which comes
 * before the rules of other programs that accept a packet.
 */
final class Firewall {

	private static final String PREFIX = "DOCKERMOD-";

	private static final List<String> PROTOCOLS = List.of("udp", "tcp");

	/** The kernel's list of the gateways whose name server is closed. */
	private static final String CLOSED = " -m recent --name dockermod --rdest";

	private Firewall() {
	}

	/**
	 * Prefers iptables-nft: the legacy iptables needs more rights, and both work side by
	 * side.
	 */
	static String program(String suffix) {
		return (NetworkPrograms.find("iptables-nft" + suffix) != null) ? "iptables-nft" + suffix : "iptables" + suffix;
	}

	static void apply(KernelState kernelState) throws IOException {
		apply(kernelState, true);
	}

	/**
	 * Sends all further DNS queries to the substitutes, so that the name servers can
	 * close.
	 */
	static void handOver(KernelState kernelState) throws IOException {
		apply(kernelState, false);
	}

	private static void apply(KernelState kernelState, boolean serves) throws IOException {
		NetworkPrograms.run(script(kernelState, serves, NetworkPrograms.run(List.of(), program("-save"))),
				program("-restore"), "--noflush");
	}

	/**
	 * Writes the input of {@code iptables-restore}. Without networks, it removes the
	 * chains.
	 * @param serves whether this node answers DNS queries, as long as its sockets exist
	 * @param saved the output of {@code iptables-save}
	 */
	static List<String> script(KernelState kernelState, boolean serves, String saved) {
		String ifClosed = serves ? CLOSED + " --rcheck" : "";
		List<String> gateways = kernelState.networks().stream().map(Firewall::toGateway).toList();
		List<String> script = new ArrayList<>();
		for (Chain chain : List.of(new Chain("mangle", "PREROUTING", arriving(kernelState)),
				// iptables changes the tables in this order, so the rules that remove
				// notes must come before those that write them
				new Chain("nat", "INPUT", DroppedPackets.after(gateways)),
				new Chain("mangle", "INPUT",
						Stream.concat(DroppedPackets.before(gateways), findClosed(kernelState)).toList()),
				new Chain("mangle", "POSTROUTING", leaving()), new Chain("filter", "INPUT", accepted(kernelState)),
				new Chain("nat", "PREROUTING", toServer(kernelState, ifClosed)),
				new Chain("nat", "POSTROUTING", fromGateway(kernelState)),
				new Chain("filter", "OUTPUT", answers(kernelState)),
				new Chain("raw", "PREROUTING", inOtherZone(kernelState, ifClosed)),
				// empty this chain, in which older nodes have left rules
				new Chain("raw", "OUTPUT", List.of()))) {
			String name = PREFIX + chain.hook();
			String jump = chain.hook() + " -j " + name;
			boolean hasJump = saved.lines()
				.dropWhile((line) -> !line.equals("*" + chain.table()))
				.takeWhile((line) -> !line.equals("COMMIT"))
				.anyMatch(("-A " + jump)::equals);
			script.addAll(List.of("*" + chain.table(), ":" + name + " - [0:0]"));
			if (kernelState.networks().isEmpty()) {
				script.addAll(hasJump ? List.of("-D " + jump, "-X " + name) : List.of("-X " + name));
			}
			else {
				chain.rules().forEach((rule) -> script.add("-A " + name + " " + rule));
				script.addAll(hasJump ? List.of() : List.of("-I " + jump));
			}
			script.add("COMMIT");
		}
		return script;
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
		rules.add("-i lo -j RETURN");
		// accept queries only from the overlay's own bridge, because a name server trusts
		// the source address, and forwards queries to the outside
		kernelState.networks()
			.forEach((network) -> rules
				.add("! " + toGateway(network) + " -p udp --dport " + NameServer.PORT + " -j DROP"));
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
	 * Notes whether each name server is closed. The kernel can look for a socket only
	 * after it has chosen the destination, so each datagram records the result for the
	 * next one.
	 */
	private static Stream<String> findClosed(KernelState kernelState) {
		return kernelState.networks()
			.stream()
			.map((network) -> "-d " + network.local().gateway() + " -p udp --dport " + NameServer.PORT)
			.flatMap((datagram) -> Stream.of(datagram + " -m socket" + CLOSED + " --remove",
					datagram + " -m socket -j RETURN", datagram + CLOSED + " --set"));
	}

	/**
	 * Sends a DNS query to the port of this node, or to another host if that is closed.
	 * Only the queries of this host's containers are forwarded, so none can loop.
	 */
	private static List<String> toServer(KernelState kernelState, String ifClosed) {
		List<String> rules = new ArrayList<>();
		for (KernelState.Network network : kernelState.networks()) {
			for (String protocol : PROTOCOLS) {
				String query = toNameServer(network, protocol);
				if (!network.substitute().isEmpty()) {
					network.clients()
						.forEach((source) -> rules.add(query + " -s " + source + ifClosed + " -j DNAT --to-destination "
								+ network.substitute()));
				}
				rules.add(query + " -j DNAT --to-destination " + network.local().gateway() + ":" + NameServer.PORT);
			}
		}
		return rules;
	}

	/**
	 * Moves the queries for a closed name server to another zone of connection tracking.
	 * The usual zone remembers the destination by the source port, so a query from a port
	 * that was used before would miss the substitute. Answers need no rule, because the
	 * zone applies to one direction.
	 */
	private static List<String> inOtherZone(KernelState kernelState, String ifClosed) {
		return kernelState.networks()
			.stream()
			.map((network) -> toNameServer(network, "udp") + ifClosed + " -j CT --zone-orig " + NameServer.PORT)
			.toList();
	}

	private static List<String> answers(KernelState kernelState) {
		return kernelState.networks()
			.stream()
			.map((network) -> "-s " + network.local().gateway() + " -p udp --sport " + NameServer.PORT + " -j ACCEPT")
			.toList();
	}

	/**
	 * Gives a query for the substitute this host's gateway as its source, so that the
	 * answer comes back through this host's rules.
	 */
	private static List<String> fromGateway(KernelState kernelState) {
		return kernelState.networks()
			.stream()
			.filter((network) -> !network.substitute().isEmpty())
			.map((network) -> "-d " + network.substitute() + " -m conntrack --ctstate DNAT -j SNAT --to-source "
					+ network.local().gateway())
			.toList();
	}

	private static String toGateway(KernelState.Network network) {
		return "-i " + network.local().bridge() + " -d " + network.local().gateway();
	}

	private static String toNameServer(KernelState.Network network, String protocol) {
		return toGateway(network) + " -p " + protocol + " --dport " + NameServer.DNS_PORT;
	}

	/**
	 * A chain of ours.
	 *
	 * @param hook the chain of the kernel that jumps to it
	 */
	private record Chain(String table, String hook, List<String> rules) {
	}

}
