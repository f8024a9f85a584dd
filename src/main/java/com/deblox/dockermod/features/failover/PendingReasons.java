package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Deadline;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reasons why this node cannot run or place some containers yet. Thread-safe.
 */
final class PendingReasons {

	private static final Logger logger = LoggerFactory.getLogger(PendingReasons.class);

	/** A reason expires after this time, unless a new attempt notes it again. */
	private static final Duration VALID = Duration.ofSeconds(30);

	private final Map<String, Wait> waits = new ConcurrentHashMap<>();

	void note(CopyRecord copy, String reason) {
		Wait before = this.waits.put(copy.lineage(), new Wait(reason, Deadline.in(VALID)));
		if (before == null || !before.reason().equals(reason)) {
			logger.info("{} of {} waits: {}", copy.name(), copy.node(), reason);
		}
	}

	void end(String lineage) {
		this.waits.remove(lineage);
	}

	/** Returns the reasons by lineage. */
	Map<String, String> all() {
		this.waits.values().removeIf((wait) -> wait.end().isExpired());
		return this.waits.entrySet()
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, (wait) -> wait.getValue().reason()));
	}

	private record Wait(String reason, Deadline end) {
	}

}
