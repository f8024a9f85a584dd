package com.deblox.dockermod.base.docker;

import com.deblox.dockermod.base.engine.ApiVersion;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A kind of mount that older daemons lack.
 *
 * @param lack says what such a daemon cannot do
 * @param since the first version that has it
 */
public record MountFeature(String lack, ApiVersion since) {

	public static final MountFeature SUBPATH = new MountFeature("cannot mount a part of a volume",
			new ApiVersion(1, 45));

	private static final MountFeature IMAGE = new MountFeature("cannot mount images", new ApiVersion(1, 48));

	private static final MountFeature RECURSIVE = new MountFeature("cannot make the mounts below a mount read-only",
			ApiVersion.NETWORKS);

	/** Returns what a mount of a create spec needs, or {@code null}. */
	public static @Nullable MountFeature of(JsonNode mount) {
		if (mount.path("Type").asString("").equals("image")) {
			return IMAGE;
		}
		if (!mount.path("VolumeOptions").path("Subpath").asString("").isEmpty()) {
			return SUBPATH;
		}
		return mount.path("BindOptions").path("ReadOnlyForceRecursive").asBoolean(false) ? RECURSIVE : null;
	}

	/** Whether a daemon is known to lack it. */
	public boolean isMissingIn(@Nullable DaemonInfo daemon) {
		ApiVersion version = (daemon != null) ? ApiVersion.parse(daemon.apiVersion()) : null;
		return version != null && version.compareTo(this.since) < 0;
	}

}
