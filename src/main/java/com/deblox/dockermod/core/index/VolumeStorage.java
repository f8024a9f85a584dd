package com.deblox.dockermod.core.index;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.labels.FileVolume;
import tools.jackson.databind.JsonNode;

/**
 * The storage of a volume. If several hosts have a volume with the same name, driver and
 * options, clients see one volume, unless each host has the data on its own disk.
 *
 * @param folder the folder or device of a host that the volume stands for, or an empty
 * string
 * @param options the hash of the driver and the options, which can contain passwords; an
 * empty string for a volume of one host
 */
public record VolumeStorage(Kind kind, String folder, String options) {

	/** The storage of a volume that one host keeps on its own disk. */
	public static final VolumeStorage HOST = new VolumeStorage(Kind.HOST, "", "");

	/** The length of a hash. All nodes write the same, to compare them. */
	private static final int HASH = 16;

	private static final String LOCAL = "local";

	/** The network file systems that Linux mounts without a volume driver. */
	private static final Set<String> REMOTE = Set.of("nfs", "nfs4", "cifs", "smb3", "ceph");

	public static VolumeStorage of(JsonNode volume) {
		String driver = volume.path("Driver").asString(LOCAL);
		JsonNode options = volume.path("Options");
		if (!driver.equals(LOCAL)) {
			return new VolumeStorage(Kind.DRIVER, "", hash(driver, options));
		}
		if (FileVolume.isName(volume.path("Name").asString("")) && options.isEmpty()) {
			return new VolumeStorage(Kind.NETWORK, "", hash(FileVolume.KEY, options));
		}
		String type = options.path("type").asString("");
		String device = options.path("device").asString("");
		if (REMOTE.contains(type)) {
			return new VolumeStorage(Kind.NETWORK, "", hash(driver, options));
		}
		return (device.isEmpty() || type.equals("tmpfs")) ? HOST
				: new VolumeStorage(Kind.FOLDER, device, hash(driver, options));
	}

	private static String hash(String driver, JsonNode options) {
		Map<String, String> sorted = new TreeMap<>();
		options.properties().forEach((option) -> sorted.put(option.getKey(), option.getValue().asString("")));
		return Sha256.hex(driver + sorted).substring(0, HASH);
	}

	/** Reads what {@link #toString()} wrote. */
	static VolumeStorage parse(String text) {
		String[] parts = text.split(" ", 3);
		for (Kind kind : Kind.values()) {
			if (kind != Kind.HOST && parts.length == 3 && kind.name().equals(parts[0])) {
				return new VolumeStorage(kind, parts[2], parts[1]);
			}
		}
		return HOST;
	}

	/** The wire format: nodes of other versions read it. */
	@Override
	public String toString() {
		return (this.kind == Kind.HOST) ? "" : this.kind + " " + this.options + " " + this.folder;
	}

	/**
	 * The kinds of storage.
	 */
	public enum Kind {

		/** The volume belongs to one host: equal names are not equal data. */
		HOST,

		/** A folder or device of the host, which each host with the volume has. */
		FOLDER,

		/** Every host can have the volume, and finds the same data. */
		NETWORK,

		/** As {@link #NETWORK}, but some hosts can lack the driver. */
		DRIVER

	}

}
