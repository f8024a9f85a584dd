package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.events.Relocation;
import org.jspecify.annotations.Nullable;

/**
 * Creates the statuses that the front ends show.
 */
public final class FailoverStatuses {

	public static final String ID = "0123456789abcdef".repeat(4);

	public static final Relocation LOST = new Relocation("node2", "node1", 1_795_835_100_000L, "node2 was lost", false);

	private FailoverStatuses() {
	}

	/** Alice's container web is on node1, and has the witnesses node1 and node2. */
	public static FailoverStatus web(@Nullable String waiting, Relocation... relocations) {
		return new FailoverStatus(ID, "web", new NodeName("node1"), "busybox", Map.of(Labels.PROJECT, "shop"), "alice",
				ReschedulePolicy.EXCLUSIVE, true, List.of(new NodeName("node1"), new NodeName("node2")),
				List.of(relocations), waiting);
	}

}
