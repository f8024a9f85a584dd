package com.deblox.dockermod.features.overlay;

import java.util.List;
import java.util.regex.Pattern;

import com.deblox.dockermod.core.networks.Subnet;

/**
 * The state that the kernel needs for the overlays of this host. The kernel then moves
 * their packets without the node.
 * <p>
 * Its strings become the input of {@code iptables-restore}, {@code ip} and
 * {@code bridge}. They come from the daemon, from peers and from a file, so the
 * constructors leave out each value that does not parse. The other values still apply.
 *
 * @param address the address of this host
 * @param networks its overlays
 */
record KernelState(String address, List<Network> networks) {

	/** The UDP port of VXLAN for overlays without encryption. */
	static final int PLAIN_PORT = 5703;

	/** The UDP port of VXLAN inside the tunnel. */
	static final int INNER_PORT = 5704;

	/** The reserved addresses that hosts have in the tunnel. */
	static final String TUNNEL_ADDRESSES = "240.0.0.0/4";

	private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=");

	/** Whether a string is a single IPv4 address. */
	static boolean isAddress(String text) {
		return new Subnet(0, 0).hasAddress(text);
	}

	/**
	 * Derives a host's address in the tunnel from its own address, so that nobody has to
	 * assign one.
	 */
	static String inTunnel(String address) {
		int dot = address.indexOf('.');
		return (Integer.parseInt(address.substring(0, dot)) | 240) + address.substring(dot);
	}

	/** Returns the other hosts of the networks with encryption, or of those without. */
	List<Host> hosts(boolean encrypted) {
		return this.networks.stream()
			.filter((network) -> network.isEncrypted() == encrypted)
			.flatMap((network) -> network.hosts().stream())
			.distinct()
			.toList();
	}

	boolean needsTunnel() {
		return this.networks.stream().anyMatch(Network::isEncrypted);
	}

	/**
	 * An overlay.
	 *
	 * @param local the network of the daemon
	 * @param hosts its other hosts
	 */
	record Network(LocalNetwork local, List<Host> hosts) {

		Network {
			hosts = hosts.stream().filter((host) -> isAddress(host.address())).toList();
		}

		boolean isEncrypted() {
			return this.local.overlay().encrypted();
		}

	}

	/**
	 * Another host.
	 *
	 * @param name the name of its node
	 * @param key its public key, or an empty string if it has not sent one
	 */
	record Host(String name, String address, String key) {

		Host {
			key = (key != null && KEY.matcher(key).matches()) ? key : "";
		}

	}

}
