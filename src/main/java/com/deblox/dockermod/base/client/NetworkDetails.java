package com.deblox.dockermod.base.client;

import java.util.List;

import tools.jackson.databind.JsonNode;

/**
 * A listed or inspected network, or the request that creates one.
 */
public record NetworkDetails(JsonNode json) implements DockerObject {

	/** Returns the owner, or an empty string for the administrators. */
	public String owner() {
		return Provenance.ownerOfResource(this.json);
	}

	public String driver() {
		return this.json.path("Driver").asString("");
	}

	public JsonNode options() {
		return this.json.path("Options");
	}

	public boolean isInternal() {
		return this.json.path("Internal").asBoolean(false);
	}

	public boolean hasIpv6() {
		return this.json.path("EnableIPv6").asBoolean(false);
	}

	public boolean isConfigOnly() {
		return this.json.path("ConfigOnly").asBoolean(false);
	}

	/** Returns the network from which it takes its configuration. */
	public String configFrom() {
		return this.json.path("ConfigFrom").path("Network").asString("");
	}

	/**
	 * Returns the endpoints by the ids of their containers. A list does not show them.
	 */
	public JsonNode containers() {
		return this.json.path("Containers");
	}

	public List<Range> ranges() {
		return this.json.path("IPAM").path("Config").valueStream().map(Range::new).toList();
	}

	/**
	 * One subnet of a network.
	 */
	public record Range(JsonNode json) {

		public String subnet() {
			return this.json.path("Subnet").asString("");
		}

		public String gateway() {
			return this.json.path("Gateway").asString("");
		}

	}

}
