package com.deblox.dockermod.features.deploys.containers;

import com.deblox.dockermod.base.linux.KernelMemory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets the kernel kill a short-lived container before the replicas if the memory ends.
 */
public final class OomScore {

	private static final String FIELD = "OomScoreAdj";

	private OomScore() {
	}

	/** Gives the spec of a container the highest score, unless it has one of its own. */
	public static void dieFirstByDefault(ObjectNode spec) {
		ObjectNode settings = spec.withObjectProperty("HostConfig");
		if (settings.path(FIELD).asInt(0) == 0) {
			settings.put(FIELD, KernelMemory.DIES_FIRST);
		}
	}

}
