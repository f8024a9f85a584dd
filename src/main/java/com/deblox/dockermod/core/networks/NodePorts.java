package com.deblox.dockermod.core.networks;

import java.util.Set;

/**
 * Knows the ports of this host that are not for containers.
 */
@FunctionalInterface
public interface NodePorts {

	/**
	 * Returns the ports that a node and its daemon use, by default or as configured.
	 */
	Set<Integer> ofNode();

}
