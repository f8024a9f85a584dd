package com.deblox.dockermod.base.archive;

import com.deblox.dockermod.base.client.VolumeDetails;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A volume in the manifest of a backup.
 *
 * @param copyOf the volume on other storage whose files it has, or an empty string
 */
public record SavedVolume(String name, JsonNode labels, String copyOf) {

	/**
	 * Returns the name in the archive for a volume on other storage. A restore creates a
	 * plain volume, which compose would mistake for the network share if it had the real
	 * name.
	 */
	public static String nameOfCopy(String volume) {
		return volume + ".copy";
	}

	public boolean isCopy() {
		return !this.copyOf.isEmpty();
	}

	/**
	 * Returns the volume to create. It has no options, as forged ones could mount
	 * anything.
	 */
	public VolumeDetails spec() {
		ObjectNode plain = JsonNodeFactory.instance.objectNode().put("Name", this.name).put("Driver", "local");
		plain.putObject("Options");
		return new VolumeDetails(plain.set("Labels", this.labels));
	}

}
