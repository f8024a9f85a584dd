package com.deblox.dockermod.features.overlay;

import java.util.Comparator;

import com.deblox.dockermod.base.client.EndpointSettings;
import com.deblox.dockermod.base.client.NetworkDetails;
import tools.jackson.databind.JsonNode;

/**
 * The place of a network among those of one container. Docker looks a name up in this
 * order, and the first network that has it answers ({@code Endpoint.Less} in libnetwork).
 *
 * @param priority the {@code GwPriority} of the container's endpoint
 * @param isDualStack whether the network has a gateway for IPv4 and one for IPv6
 */
record NetworkRank(int priority, boolean isInternal, boolean isDualStack,
		String name) implements Comparable<NetworkRank> {

	private static final Comparator<NetworkRank> ORDER = Comparator.comparingInt(NetworkRank::priority)
		.reversed()
		.thenComparing(NetworkRank::isInternal)
		.thenComparing((rank) -> !rank.isDualStack())
		.thenComparing(NetworkRank::name);

	/** Reads an inspected network, and a container's endpoint in it. */
	static NetworkRank of(NetworkDetails network, JsonNode endpoint) {
		boolean isInternal = network.isInternal();
		JsonNode ipv4 = network.json().path("EnableIPv4");
		return new NetworkRank(new EndpointSettings(endpoint).gatewayPriority(), isInternal,
				!isInternal && network.hasIpv6() && (!ipv4.isBoolean() || ipv4.asBoolean()), network.exactName());
	}

	static NetworkRank of(LocalNetwork network, JsonNode endpoint) {
		return new NetworkRank(new EndpointSettings(endpoint).gatewayPriority(), network.isInternal(),
				!network.isInternal() && !network.overlay().subnet6().isEmpty(), network.name());
	}

	@Override
	public int compareTo(NetworkRank other) {
		return ORDER.compare(this, other);
	}

}
