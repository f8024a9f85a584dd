package com.deblox.dockermod.base.client;

import tools.jackson.databind.JsonNode;

/**
 * A mount as a create request describes it. {@link MountPoint} is what the daemon has
 * made of it.
 */
public record MountRequest(JsonNode json) {

	public String type() {
		return this.json.path("Type").asString("");
	}

	public boolean isVolume() {
		return type().equals("volume");
	}

	public boolean isBind() {
		return type().equals("bind");
	}

	public boolean isAnonymousVolume() {
		return isVolume() && source().isEmpty();
	}

	/** Returns a path on the host, or the name of a volume or an image. */
	public String source() {
		return this.json.path("Source").asString("");
	}

	public String target() {
		return this.json.path("Target").asString("");
	}

	public String subpath() {
		return this.json.path("VolumeOptions").path("Subpath").asString("");
	}

	/** Returns the name and the options of the driver for a new volume. */
	public JsonNode driverConfig() {
		return this.json.path("VolumeOptions").path("DriverConfig");
	}

	public boolean isReadOnly() {
		return this.json.path("ReadOnly").asBoolean(false);
	}

}
