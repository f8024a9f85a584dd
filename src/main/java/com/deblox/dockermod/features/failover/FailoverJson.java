package com.deblox.dockermod.features.failover;

import java.time.Instant;

import com.deblox.dockermod.core.events.Relocation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the failover policy and the relocations of a container as JSON.
 */
public final class FailoverJson {

	private FailoverJson() {
	}

	/**
	 * Adds the field {@code reschedule} to a row of the list of all containers.
	 * @param status {@code null} for a container without a policy
	 */
	public static void addSummary(@Nullable FailoverStatus status, ObjectNode row) {
		if (status != null) {
			ObjectNode summary = row.putObject("reschedule").put("policy", status.policy().value());
			if (!status.relocations().isEmpty()) {
				summary.set("moved", JsonMapper.shared().valueToTree(describe(status.relocations().getLast())));
			}
		}
	}

	static Moved describe(Relocation relocation) {
		return new Moved(relocation.from(), relocation.to(), Instant.ofEpochMilli(relocation.time()).toString(),
				relocation.reason(), relocation.planned());
	}

	/** One change of a container's host, as clients see it. */
	record Moved(String from, String to, String time, String reason, boolean planned) {
	}

}
