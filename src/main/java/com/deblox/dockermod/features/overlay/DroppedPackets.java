package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.FirewallRule;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.features.names.NameServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the packets of overlays that the firewall of this host drops, whichever program
 * has written it. In nftables, a rule of the node cannot overrule a drop in another
 * table.
 * <p>
 * A rule before all filters notes the first packet of a connection in a list of the
 * kernel, and a rule after them removes the note. So a note means that the last such
 * packet was dropped.
 *
 * @param lists the folder in which the kernel shows its lists
 */
record DroppedPackets(Path lists) {

	static final DroppedPackets OF_THIS_HOST = new DroppedPackets(Path.of("/proc/net/xt_recent"));

	private static final Logger logger = LoggerFactory.getLogger(DroppedPackets.class);

	/**
	 * The packets that a firewall must accept. A rule without an interface applies to the
	 * address of each other host.
	 */
	private static final List<FirewallRule> NEEDED = List.of(rule("", "udp", Overlay.WIREGUARD_PORT),
			rule("", "udp", KernelState.PLAIN_PORT), rule(KernelReconciler.TUNNEL, "udp", KernelState.INNER_PORT),
			rule(FirewallRule.BRIDGES, "tcp", Neighbour.PROBE_PORT), rule(FirewallRule.BRIDGES, "udp", NameServer.PORT),
			rule(FirewallRule.BRIDGES, "tcp", NameServer.PORT));

	/** The list for the packets on their way from another host to a container. */
	private static final String FORWARDED = "dockermod-forward";

	/**
	 * The check looks several times, because a packet that passes also has a note for a
	 * moment.
	 */
	private static final int LOOKS = 4;

	private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

	private static FirewallRule rule(String link, String protocol, int port) {
		return FirewallRule.on(link, protocol, Integer.toString(port));
	}

	/**
	 * Returns the rules for {@code mangle INPUT}. They note only the first packet of a
	 * connection, because only that one reaches the table nat, which removes the note.
	 */
	static Stream<String> before(List<String> gateways) {
		return matches(gateways, " -m conntrack ! --ctstatus CONFIRMED").map((match) -> match + " --set");
	}

	/** Returns the rules for {@code nat INPUT}, which remove the notes. */
	static List<String> after(List<String> gateways) {
		return matches(gateways, "").map((match) -> match + " --remove").toList();
	}

	/**
	 * Returns the rules for {@code mangle FORWARD}, which note the knocks of other hosts.
	 * The kernel passes a packet between two ports of a bridge through its forward
	 * chains.
	 */
	static List<String> beforeForward(List<LocalNetwork> networks) {
		return knocks(networks).map((match) -> match + " --set").toList();
	}

	/** Returns the rules for {@code mangle POSTROUTING}, where the knocks end. */
	static Stream<String> afterForward(List<LocalNetwork> networks) {
		return knocks(networks).map((match) -> match + " --remove -j DROP");
	}

	private static Stream<String> knocks(List<LocalNetwork> networks) {
		return networks.stream()
			.filter((network) -> !network.isolates())
			.map((network) -> "-o " + network.bridge() + " -s " + network.overlay().subnet() + " -p udp --dport "
					+ Neighbour.PROBE_PORT + " -m addrtype ! --src-type LOCAL -m recent --name " + FORWARDED
					+ " --mask 0.0.0.0");
	}

	/**
	 * Returns a match for each needed rule. All senders on one link share a note, because
	 * the note of a removed container would stay forever.
	 * @param gateways a match for the packets to the gateway of each overlay. A firewall
	 * may drop those from other bridges
	 */
	private static Stream<String> matches(List<String> gateways, String condition) {
		return NEEDED.stream().flatMap((rule) -> {
			String match = "-p " + rule.protocol() + " --dport " + rule.ports() + condition + " -m recent --name "
					+ listOf(rule);
			if (rule.link().isEmpty()) {
				return Stream.of(match);
			}
			return (rule.link().equals(FirewallRule.BRIDGES) ? gateways.stream() : Stream.of("-i " + rule.link()))
				.map((way) -> way + " " + match + " --mask 0.0.0.0");
		});
	}

	private static String listOf(FirewallRule rule) {
		return "dockermod-" + rule.protocol() + rule.ports();
	}

	/**
	 * Refreshes the notes of another host by sending it packets that it ignores.
	 * WireGuard's own packets are not enough, because a firewall can accept them as
	 * replies.
	 * @param gateway its address in an overlay
	 */
	static void knock(InetSocketAddress host, String gateway) {
		try (DatagramChannel udp = DatagramChannel.open(); SocketChannel tcp = SocketChannel.open()) {
			InetSocketAddress nameServer = new InetSocketAddress(InetAddress.ofLiteral(gateway), NameServer.PORT);
			udp.configureBlocking(false);
			udp.send(ByteBuffer.allocate(1), host);
			udp.send(ByteBuffer.allocate(1), nameServer);
			tcp.configureBlocking(false);
			tcp.connect(nameServer);
		}
		catch (IOException | IllegalArgumentException ex) {
			logger.debug("No packet reaches {}: {}", host, ex.toString());
		}
	}

	static void knockAtContainer(String address) {
		try (DatagramChannel udp = DatagramChannel.open()) {
			udp.configureBlocking(false);
			udp.send(ByteBuffer.allocate(1),
					new InetSocketAddress(InetAddress.ofLiteral(address), Neighbour.PROBE_PORT));
		}
		catch (IOException | IllegalArgumentException ex) {
			logger.debug("No packet reaches {}: {}", address, ex.toString());
		}
	}

	/** Whether the firewall has dropped the last knock at a container of this host. */
	boolean dropsForwarded() {
		for (int look = 1; !read(FORWARDED).isEmpty(); look++) {
			if (look == LOOKS) {
				return true;
			}
			LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
		}
		return false;
	}

	/**
	 * Returns the rules that the firewall lacks.
	 * @param hosts the addresses of the other hosts. A firewall may drop the packets of
	 * all others
	 */
	List<FirewallRule> findMissingRules(Collection<String> hosts) {
		List<FirewallRule> missing = new ArrayList<>(look(hosts));
		for (int look = 1; look < LOOKS && !missing.isEmpty(); look++) {
			LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
			missing.retainAll(look(hosts));
		}
		return missing;
	}

	private List<FirewallRule> look(Collection<String> hosts) {
		return NEEDED.stream().flatMap((rule) -> {
			List<String> notes = read(listOf(rule));
			if (!rule.link().isEmpty()) {
				return notes.isEmpty() ? Stream.empty() : Stream.of(rule);
			}
			return hosts.stream()
				.filter((host) -> notes.stream().anyMatch((note) -> note.startsWith("src=" + host + " ")))
				.map((host) -> FirewallRule.from(host, rule.protocol(), rule.ports()));
		}).toList();
	}

	private List<String> read(String list) {
		try {
			return Files.readAllLines(this.lists.resolve(list));
		}
		catch (IOException ex) {
			// a host without overlays has no lists
			return List.of();
		}
	}

}
