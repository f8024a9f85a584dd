package com.deblox.dockermod.overlay;

import com.deblox.dockermod.engine.DockerFormat;
import com.deblox.dockermod.networks.Overlay;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An overlay that this host's daemon has.
 *
 * @param name its name
 * @param idOfDaemon the id that the daemon gave it
 * @param mtu the size of its largest packet
 * @param overlay its addresses
 */
record LocalNetwork(String name, String idOfDaemon, int mtu, Overlay overlay) {

	/** Reads a network of the daemon, or returns {@code null} if it is no overlay. */
	static @Nullable LocalNetwork of(JsonNode network) {
		Overlay overlay = Overlay.of(network);
		// a node of an older version copies the label with the addresses of another host,
		// or without any
		if (overlay == null || !network.path("IPAM").findValuesAsString("Gateway").contains(overlay.gateway())) {
			return null;
		}
		return new LocalNetwork(network.path("Name").asString(""), network.path("Id").asString(""),
				network.path("Options").path(Overlay.MTU).asInt(overlay.mtu()), overlay);
	}

	String bridge() {
		return "br-" + this.idOfDaemon.substring(0, DockerFormat.SHORT_ID);
	}

	String id() {
		return this.overlay.id();
	}

	String gateway() {
		return this.overlay.gateway();
	}

}
