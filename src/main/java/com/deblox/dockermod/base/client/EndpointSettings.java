package com.deblox.dockermod.base.client;

import java.util.List;

import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;

/**
 * A container's place in one network, as a request asks for it or a daemon shows it.
 */
public record EndpointSettings(JsonNode json) {

	public String networkId() {
		return this.json.path("NetworkID").asString("");
	}

	/** Returns the id of the endpoint, which is new at each start. */
	public String id() {
		return this.json.path("EndpointID").asString("");
	}

	/** Whether the daemon has made the endpoint, which it does at the start. */
	public boolean isAttached() {
		return !id().isEmpty();
	}

	public String address() {
		return this.json.path("IPAddress").asString("");
	}

	/** Returns the IPv4 address that the request asked for. */
	public String fixedAddress() {
		return fixedAddresses().path("IPv4Address").asString("");
	}

	public List<String> aliases() {
		return DockerFormat.texts(this.json.path("Aliases"));
	}

	public int gatewayPriority() {
		return this.json.path("GwPriority").asInt(0);
	}

	/** Returns the fixed addresses, of both families. */
	public JsonNode fixedAddresses() {
		return this.json.path("IPAMConfig");
	}

	public String fixedAddress6() {
		return fixedAddresses().path("IPv6Address").asString("");
	}

}
