package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.features.helpers.DataHost;
import tools.jackson.databind.JsonNode;

/**
 * Refuses a move of a container that publishes a port at an address which the target
 * lacks.
 */
final class PortAddresses {

	/** The verb with which a node tells which of some addresses its host lacks. */
	static final String VERB = "addresses";

	private PortAddresses() {
	}

	/**
	 * Asks the target whether it has the address of each published port.
	 */
	static void check(List<ContainerDetails> containers, DataHost target) {
		for (ContainerDetails container : containers) {
			List<String> addresses = container.settings()
				.bindings()
				.map(HostConfig.PortBinding::hostIp)
				.filter((address) -> !List.of("", "0.0.0.0", "::").contains(address))
				.toList();
			List<String> missing = addresses.isEmpty() ? addresses
					: target.ask(VERB, addresses).valueStream().map(JsonNode::asString).toList();
			if (!missing.isEmpty()) {
				throw DataHost.refusal(container.name() + " publishes a port at " + missing.getFirst() + ", and "
						+ target.name() + " does not have this address: publish the port without an address first");
			}
		}
	}

	/** Returns the given addresses at which this host cannot listen. */
	static List<String> findMissing(JsonNode addresses) {
		return addresses.valueStream().map(JsonNode::asString).filter((address) -> {
			try (ServerSocket _ = new ServerSocket(0, 1, InetAddress.ofLiteral(address))) {
				return false;
			}
			catch (IOException | IllegalArgumentException ex) {
				return true;
			}
		}).toList();
	}

}
