package com.deblox.dockermod.base.labels;

/**
 * The volume from which containers mount the files of a compose project that the cluster
 * keeps. Each host fills its own when it creates such a container, so the volume does not
 * tie the container to a host.
 */
public final class FileVolume {

	/** The suffix of its name. Existing volumes have it, so it cannot change. */
	public static final String KEY = "dockermod-files";

	/** The folder of such a volume that has a copy of each mounted snapshot. */
	public static final String SNAPSHOTS = "snapshots";

	/** The one with the secrets of the cluster, which no backup has. */
	public static final String SECRETS = "secrets";

	private static final String END = "_" + KEY;

	private FileVolume() {
	}

	/**
	 * Recognizes such a volume.
	 * @param source the name of a volume, or a path of a host
	 */
	public static boolean isName(String source) {
		return source.endsWith(END) && !source.contains("/");
	}

}
