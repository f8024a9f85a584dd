package com.deblox.dockermod.core.provisioning;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;

/**
 * Limits the creates that run on one daemon at the same time. Thread-safe.
 */
final class CreateLimit {

	static final int AT_ONCE = 8;

	/** The creates before it can pull large images. */
	private static final Duration PATIENCE = Duration.ofHours(1);

	private final Map<NodeName, PermitPool> pools = new ConcurrentHashMap<>();

	/**
	 * Waits until the node has a free slot.
	 * @throws EngineException {@code BUSY} if none is free in time
	 */
	PermitPool.Permit acquire(NodeName node, Caller caller) {
		return this.pools
			.computeIfAbsent(node, (name) -> new PermitPool(name, name + " creates too many containers", AT_ONCE, 3))
			.acquire(caller, PATIENCE);
	}

}
