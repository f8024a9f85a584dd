package com.deblox.dockermod.core.placement;

import java.util.Map;

/**
 * Knows which nodes have taken the places of lost hosts, whose names are still in
 * constraints.
 */
public interface HostSuccessors {

	/** Returns the node for each former name that no node has now, from memory. */
	Map<String, String> successors();

}
