package com.deblox.dockermod.core.provisioning;

import java.util.Set;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The addresses that a client chose in the spec of a new overlay.
 *
 * @param subnet the subnet, or {@code null} if the node chooses it
 * @param range the part of it for the slices, or {@code null} for all of it
 * @param length the prefix length of a subnet that the node chooses, or 0 for its default
 * @param subnet6 the IPv6 subnet, only a length as in {@code ::/64}, or an empty text
 */
record OverlaySpec(@Nullable Subnet subnet, @Nullable Subnet range, int length, String subnet6) {

	/** The length of the random prefix of private IPv6 addresses. */
	private static final int RANDOM_PREFIX6 = 48;

	/**
	 * Reads a spec.
	 * @param longestPrefix the prefix length of the smallest range that it may have
	 * @throws EngineException if such a network cannot span hosts
	 */
	static OverlaySpec of(JsonNode spec, int longestPrefix) {
		NetworkDetails network = new NetworkDetails(spec);
		check(Set.of("", "bridge").contains(network.driver())
				&& Set.of("", "default").contains(spec.path("IPAM").path("Driver").asString("")),
				"only the driver bridge with Docker's own addresses can: remove the driver");
		check(spec.path("EnableIPv4").asBoolean(true) && !network.isConfigOnly() && network.configFrom().isEmpty(),
				"it needs IPv4 addresses of its own: remove --ipv4=false, --config-only and --config-from");
		JsonNode options = network.options();
		check(!options.has("com.docker.network.bridge.name") && !options.has("com.docker.network.bridge.inhibit_ipv4")
				&& !options.path("com.docker.network.bridge.gateway_mode_ipv4").asString("").equals("isolated"),
				"it needs a bridge with Docker's own name and an address: remove the option that prevents this");
		OverlaySpec chosen = new OverlaySpec(null, null, 0, "");
		for (NetworkDetails.Range config : network.ranges()) {
			chosen = chosen.with(config, longestPrefix);
		}
		return chosen;
	}

	private OverlaySpec with(NetworkDetails.Range config, int longestPrefix) {
		String text = config.subnet();
		if (text.contains(":")) {
			return with6(text);
		}
		if (text.isEmpty()) {
			return this;
		}
		String part = config.json().path("IPRange").asString("");
		Subnet subnet = Subnet.parse(text);
		Subnet range = part.isEmpty() ? subnet : Subnet.parse(part);
		if (subnet == null || range == null || !subnet.contains(range) || this.subnet != null || this.length > 0) {
			throw refusal("it needs one IPv4 subnet that holds its range: write it as in 10.50.0.0/20");
		}
		check(range.length() <= longestPrefix, "the hosts cannot divide " + range + ": use a /" + longestPrefix
				+ " at least, or let the node choose the subnet");
		String gateway = config.gateway();
		// as in Docker, 0.0.0.0/24 asks for any free subnet of this size
		if (subnet.first() == 0) {
			check(part.isEmpty() && gateway.isEmpty(),
					"the node chooses the addresses of " + text + ": remove the range and the gateway");
			return new OverlaySpec(null, null, subnet.length(), this.subnet6);
		}
		check(gateway.isEmpty() || gateway.equals(range.address(1)),
				"each host is the gateway of its own containers: remove the gateway " + gateway);
		return new OverlaySpec(subnet, range, 0, this.subnet6);
	}

	private OverlaySpec with6(String text) {
		check(Overlay.prefix6(text) != null && this.subnet6.isEmpty(),
				"it needs one IPv6 subnet with a prefix of at most /" + Overlay.LONGEST_PREFIX6 + ": use a /64");
		String subnet6 = text;
		if (text.matches("[0:]+/\\d+")) {
			int length = Integer.parseInt(text.substring(text.indexOf('/') + 1));
			check(length == 0 || length >= RANDOM_PREFIX6, "the node has no IPv6 subnet of this size: use a /64");
			subnet6 = "::/" + ((length == 0) ? 64 : length);
		}
		return new OverlaySpec(this.subnet, this.range, this.length, subnet6);
	}

	private static void check(boolean holds, String reason) {
		if (!holds) {
			throw refusal(reason);
		}
	}

	private static EngineException refusal(String reason) {
		return new EngineException(ErrorCode.BAD_REQUEST, null, "This network cannot be spread, because " + reason);
	}

}
