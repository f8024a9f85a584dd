package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.events.RelocatedContainer;
import com.deblox.dockermod.core.events.Relocation;
import org.jspecify.annotations.Nullable;

/**
 * A container with a failover policy, as clients see it.
 *
 * @param id its id; empty while no host has it
 * @param image its image, as the create spec names it
 * @param owner its verified owner, or {@code null} for the administrators
 * @param runs whether it should run
 * @param witnesses the nodes that confirm the lease of its host; empty for
 * {@code on-node-failure-or-split}
 * @param relocations its last relocations, the oldest first
 * @param waiting the reason why it does not run although it should, or {@code null}
 */
public record FailoverStatus(String id, String name, NodeName node, String image, Map<String, String> labels,
		@Nullable String owner, ReschedulePolicy policy, boolean runs, List<NodeName> witnesses,
		List<Relocation> relocations, @Nullable String waiting) {

	FailoverStatus withWaiting(@Nullable String waiting) {
		return new FailoverStatus(this.id, this.name, this.node, this.image, this.labels, this.owner, this.policy,
				this.runs, this.witnesses, this.relocations, waiting);
	}

	RelocatedContainer lastRelocation() {
		return new RelocatedContainer(this.id, this.name, this.node, this.image, this.labels, this.owner,
				this.relocations.getLast());
	}

}
