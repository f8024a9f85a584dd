package com.deblox.dockermod.features.overlay;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import tools.jackson.databind.JsonNode;

/**
 * A container of this host, which need not run.
 *
 * @param name its name, in lower case
 * @param hostname its host name, in lower case
 * @param usesHostServers whether it has named no DNS servers of its own
 * @param endpoints its endpoints by the id of the overlay, in the order of their
 * {@link NetworkRank}
 */
record LocalContainer(String name, String hostname, boolean usesHostServers, Map<String, Segment.Endpoint> endpoints) {

	static LocalContainer of(JsonNode container, List<LocalNetwork> networks) {
		ContainerDetails details = new ContainerDetails(container);
		JsonNode all = details.endpoints();
		Map<String, Segment.Endpoint> endpoints = new LinkedHashMap<>();
		networks.stream()
			.filter((network) -> all.has(network.name()))
			.sorted(Comparator.comparing((network) -> NetworkRank.of(network, all.path(network.name()))))
			.forEach(
					(network) -> endpoints.put(network.id(), Segment.Endpoint.of(container, all.path(network.name()))));
		return new LocalContainer(details.name().toLowerCase(Locale.ROOT), details.hostname().toLowerCase(Locale.ROOT),
				DnsSettings.usesHostServers(details.hostConfig()), endpoints);
	}

	LocalContainer stopped() {
		Map<String, Segment.Endpoint> stopped = new LinkedHashMap<>(this.endpoints);
		stopped.replaceAll((network, endpoint) -> endpoint.stopped());
		return new LocalContainer(this.name, this.hostname, this.usesHostServers, stopped);
	}

}
