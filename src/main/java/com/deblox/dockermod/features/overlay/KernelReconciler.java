package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.FirewallChain;
import com.deblox.dockermod.base.linux.NetworkPrograms;
import com.deblox.dockermod.base.linux.WireGuardDevice;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.features.names.NameTable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Brings the kernel into the state that the overlays need. No link is up before the
 * firewall has its rules. Not thread-safe.
 */
final class KernelReconciler {

	/** The VXLAN link of a network has this prefix, and the start of its id. */
	private static final String VXLAN = "dmv";

	static final String TUNNEL = "dmwg";

	private static final Pattern OWN_LINK = Pattern.compile(VXLAN + "[0-9a-f]{12}|" + TUNNEL);

	private final WireGuardDevice tunnel = new WireGuardDevice(TUNNEL);

	/**
	 * Whether an earlier process has left links that no bridge uses. Links in a bridge
	 * can belong to another daemon.
	 */
	static boolean hasRemains() throws IOException {
		return hasLinks() && links().valueStream().noneMatch((link) -> isOwn(link) && link.has("master"));
	}

	/** Reads {@code /proc}, which needs neither rights nor programs. */
	private static boolean hasLinks() {
		return NameTable.readDevices().stream().anyMatch(OWN_LINK.asMatchPredicate());
	}

	/** Returns the size of the largest packet that leaves this host at an address. */
	static int mtuAt(InetAddress address) {
		try {
			NetworkInterface link = NetworkInterface.getByInetAddress(address);
			return (link != null) ? Math.min(link.getMTU(), 9000) : 1500;
		}
		catch (SocketException ex) {
			return 1500;
		}
	}

	/**
	 * Changes the links and rules that differ from a state. If one network fails, the
	 * others are still applied.
	 */
	Result apply(KernelState kernelState) throws IOException {
		JsonNode all = links();
		Map<String, JsonNode> links = new TreeMap<>();
		all.valueStream()
			.filter(KernelReconciler::isOwn)
			.forEach((link) -> links.put(link.path("ifname").asString(""), link));
		Set<String> wanted = kernelState.networks().stream().map(KernelReconciler::linkOf).collect(Collectors.toSet());
		List<String> unused = links.keySet()
			.stream()
			.filter((name) -> name.startsWith(VXLAN) && !wanted.contains(name))
			.toList();
		Map<String, String> failures = new HashMap<>();
		for (KernelState.Network network : kernelState.networks()) {
			if (!links.containsKey(linkOf(network))) {
				attempt(network, failures, () -> ip(List.of(addition(network))));
			}
		}
		FirewallChain.apply(Firewall.chains(kernelState));
		String key = "";
		if (kernelState.needsTunnel()) {
			key = applyTunnel(kernelState, links.containsKey(TUNNEL));
		}
		else if (links.containsKey(TUNNEL)) {
			ip(List.of("link delete " + TUNNEL));
		}
		ip(unused.stream().map((name) -> "link delete " + name).toList());
		JsonNode forwarding = wanted.isEmpty() ? MissingNode.getInstance() : json("bridge", "-json", "fdb", "show");
		for (KernelState.Network network : kernelState.networks()) {
			attempt(network, failures, () -> {
				attach(network, links.getOrDefault(linkOf(network), MissingNode.getInstance()));
				flood(network, forwarding);
			});
		}
		return new Result(key, failures, findDeserted(kernelState, all));
	}

	private static Set<String> findDeserted(KernelState kernelState, JsonNode links) {
		Set<String> used = links.valueStream()
			.filter((link) -> !isOwn(link))
			.map((link) -> link.path("master").asString(""))
			.collect(Collectors.toSet());
		return kernelState.networks()
			.stream()
			.filter((network) -> !used.contains(network.local().bridge()))
			.map((network) -> network.local().id())
			.collect(Collectors.toSet());
	}

	private static void attempt(KernelState.Network network, Map<String, String> failures, Step step) {
		try {
			step.run();
		}
		catch (IOException ex) {
			failures.putIfAbsent(network.local().id(), describe(ex));
		}
	}

	/** Describes a failure, with the remedy after the last colon. */
	static String describe(IOException failure) {
		return "its links cannot be made (" + failure.getMessage()
				+ "): give the node the network of the host, and free the UDP ports " + Overlay.WIREGUARD_PORT + " to "
				+ KernelState.INNER_PORT;
	}

	static String linkOf(KernelState.Network network) {
		return VXLAN + network.local().id().substring(0, DockerFormat.SHORT_ID);
	}

	private static JsonNode links() throws IOException {
		return json("ip", "-json", "link", "show");
	}

	private static boolean isOwn(JsonNode link) {
		return OWN_LINK.matcher(link.path("ifname").asString("")).matches();
	}

	private static String addition(KernelState.Network network) {
		return "link add " + linkOf(network) + " mtu " + network.local().mtu() + " type vxlan id "
				+ Overlay.number(network.local().id()) + " udpcsum dstport "
				+ (network.isEncrypted() ? KernelState.INNER_PORT : KernelState.PLAIN_PORT);
	}

	/** Makes the link a port of Docker's bridge. */
	private static void attach(KernelState.Network network, JsonNode link) throws IOException {
		boolean isUp = link.path("flags").valueStream().anyMatch((flag) -> flag.asString("").equals("UP"));
		if (!isUp || !link.path("master").asString("").equals(network.local().bridge())) {
			ip(List.of("link set " + linkOf(network) + " master " + network.local().bridge() + " up"));
		}
	}

	/** Sends packets for unknown addresses to the other hosts of the network only. */
	private static void flood(KernelState.Network network, JsonNode forwarding) throws IOException {
		String everybody = "00:00:00:00:00:00";
		Set<String> present = forwarding.valueStream()
			.filter((entry) -> entry.path("ifname").asString("").equals(linkOf(network))
					&& entry.path("mac").asString("").equals(everybody))
			.map((entry) -> entry.path("dst").asString(""))
			.filter(KernelState::isAddress)
			.collect(Collectors.toSet());
		List<String> wanted = network.hosts()
			.stream()
			.map((host) -> network.isEncrypted() ? KernelState.inTunnel(host.address()) : host.address())
			.toList();
		String entry = everybody + " dev " + linkOf(network) + " dst ";
		batch("bridge", Stream.concat(
				wanted.stream().filter((host) -> !present.contains(host)).map((host) -> "fdb append " + entry + host),
				present.stream().filter((host) -> !wanted.contains(host)).map((host) -> "fdb del " + entry + host))
			.toList());
	}

	/** Returns the public key. It lasts as long as the link, also over a restart. */
	private String applyTunnel(KernelState kernelState, boolean exists) throws IOException {
		if (!exists) {
			ip(List.of("link add " + TUNNEL + " type wireguard"));
		}
		WireGuardDevice.State state = this.tunnel.read();
		if (state.key().isEmpty()) {
			this.tunnel.initialize(Overlay.WIREGUARD_PORT);
			state = this.tunnel.read();
		}
		String own = KernelState.inTunnel(kernelState.address());
		List<String> commands = new ArrayList<>(
				List.of("address replace " + own + "/32 dev " + TUNNEL, "link set " + TUNNEL + " mtu "
						+ (mtuAt(InetAddress.ofLiteral(kernelState.address())) - Overlay.WIREGUARD_BYTES) + " up"));
		Map<String, String> unused = new HashMap<>(state.peers());
		for (KernelState.Host host : kernelState.hosts(true)) {
			String address = KernelState.inTunnel(host.address());
			commands.add("route replace " + address + "/32 dev " + TUNNEL + " src " + own);
			if (host.key().isEmpty()) {
				// keep the peer: its node has sent no key, but the kernel may still have
				// the right one
				unused.values().remove(address);
			}
			else if (!address.equals(unused.remove(host.key()))) {
				this.tunnel.putPeer(host.key(), new InetSocketAddress(host.address(), Overlay.WIREGUARD_PORT), address);
			}
		}
		for (String key : unused.keySet()) {
			this.tunnel.removePeer(key);
		}
		ip(commands);
		return state.key();
	}

	private static void ip(List<String> commands) throws IOException {
		batch("ip", commands);
	}

	private static void batch(String program, List<String> commands) throws IOException {
		if (!commands.isEmpty()) {
			NetworkPrograms.run(commands, program, "-batch", "-");
		}
	}

	private static JsonNode json(String program, String... arguments) throws IOException {
		try {
			return JsonMapper.shared().readTree(NetworkPrograms.run(List.of(), program, arguments));
		}
		catch (JacksonException ex) {
			throw new IOException(program + " printed no JSON: install a newer iproute2", ex);
		}
	}

	/**
	 * The state of the kernel after a change.
	 *
	 * @param key the public key of this host, or an empty string if it has no tunnel
	 * @param failures the reason for each network that has no link, by its id
	 * @param deserted the ids of the networks whose bridges have no container
	 */
	record Result(String key, Map<String, String> failures, Set<String> deserted) {

		static final Result NONE = new Result("", Map.of(), Set.of());

	}

	/** A change for one network. */
	private interface Step {

		void run() throws IOException;

	}

}
