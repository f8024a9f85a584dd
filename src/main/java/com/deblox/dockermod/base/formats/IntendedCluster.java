package com.deblox.dockermod.base.formats;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The cluster that a compose file is for, as in {@code x-dockermod: {cluster: staging}}.
 */
public final class IntendedCluster {

	/** The top-level element of a compose file. */
	public static final String SECTION = "x-dockermod";

	public static final String KEY = "cluster";

	/** The response header in which a node names its cluster. */
	public static final String HEADER = "X-DockerMod-Cluster";

	private IntendedCluster() {
	}

	/**
	 * Returns why a cluster must refuse a project, or {@code null} if it need not.
	 * @param intended a name, a list of names, or a missing node
	 * @param cluster the name of the cluster
	 */
	public static @Nullable String refusal(JsonNode intended, String cluster) {
		if (intended.isMissingNode()) {
			return null;
		}
		List<String> names = (intended.isArray() ? intended.valueStream() : Stream.of(intended))
			.map((name) -> name.asString(""))
			.filter((name) -> !name.isEmpty())
			.toList();
		if (names.isEmpty()) {
			return "x-dockermod.cluster in the compose file names no cluster: write a name there, or set its variable. This cluster is "
					+ cluster;
		}
		return names.contains(cluster) ? null
				: "The compose file is for the cluster " + String.join(" or ", names) + ", and this cluster is "
						+ cluster + ": choose the other one with --context, or change x-dockermod.cluster";
	}

}
