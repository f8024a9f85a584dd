package com.deblox.dockermod.base.formats;

import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.JsonNode;

/** A read-only view of an entry in the {@code volumes} of a {@link ComposeService}. */
public record ComposeMount(JsonNode json) {

	public String type() {
		return this.json.path("type").asString("");
	}

	public boolean isBind() {
		return type().equals("bind");
	}

	public boolean isVolume() {
		return type().equals("volume");
	}

	public boolean isTmpfs() {
		return type().equals("tmpfs");
	}

	public boolean isImage() {
		return type().equals("image");
	}

	/** An anonymous volume and a tmpfs have none. */
	public boolean hasSource() {
		return this.json.has("source");
	}

	/** Returns a path of the host, the key of a volume, an image, or an empty string. */
	public String source() {
		return ComposeText.of(this.json.path("source"));
	}

	/** Returns the path in the container, as the file spells it. */
	public String target() {
		return ComposeText.of(this.json.path("target"));
	}

	/** Returns the path in the container, as the daemon shows it. */
	public String destination() {
		return UnixPaths.clean(target());
	}

	/** Returns the part of its volume that it mounts, or an empty string. */
	public String subpath() {
		return ComposeText.of(this.json.at("/volume/subpath"));
	}

	public boolean isReadOnly() {
		return this.json.path("read_only").asBoolean(false);
	}

}
