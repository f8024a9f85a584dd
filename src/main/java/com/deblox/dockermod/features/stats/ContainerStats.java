package com.deblox.dockermod.features.stats;

import java.time.Instant;

import com.deblox.dockermod.core.streams.JsonLine;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Turns the statistics of a daemon into those that {@code docker stats} shows.
 */
public final class ContainerStats {

	private ContainerStats() {
	}

	/**
	 * Writes the stats of a container as a line of JSON.
	 * @return the line, or {@code null} if the container does not run, or if the daemon
	 * has measured only once
	 */
	static @Nullable String line(String id, JsonNode stats) {
		JsonNode now = stats.path("cpu_stats");
		JsonNode before = stats.path("precpu_stats");
		long system = now.path("system_cpu_usage").asLong(0) - before.path("system_cpu_usage").asLong(0);
		if (system <= 0 || !before.path("system_cpu_usage").isNumber()) {
			return null;
		}
		long used = now.path("cpu_usage").path("total_usage").asLong(0)
				- before.path("cpu_usage").path("total_usage").asLong(0);
		int cpus = now.path("online_cpus").asInt(1);
		JsonNode memory = stats.path("memory_stats");
		return new JsonLine().with("time", Instant.now().toString())
			.with("containerId", id)
			.with("cpu", 100.0 * Math.max(0, used) / system * cpus)
			.with("cpus", cpus)
			.with("memory", memory(stats))
			.with("memoryLimit", memory.path("limit").asLong(0))
			.with("received", network(stats, "rx_bytes"))
			.with("sent", network(stats, "tx_bytes"))
			.with("read", disk(stats, "read"))
			.with("written", disk(stats, "write"))
			.with("pids", stats.path("pids_stats").path("current").asLong(0))
			.line();
	}

	/** Returns the bytes that a container uses, without the page cache. */
	public static long memory(JsonNode stats) {
		JsonNode memory = stats.path("memory_stats");
		return Math.max(0, memory.path("usage").asLong(0) - cache(memory.path("stats")));
	}

	/**
	 * The page cache that the kernel can drop at any time. The field's name depends on
	 * the cgroup version.
	 */
	private static long cache(JsonNode details) {
		return details.path("inactive_file").asLong(details.path("total_inactive_file").asLong(0));
	}

	private static long network(JsonNode stats, String field) {
		return stats.path("networks").valueStream().mapToLong((network) -> network.path(field).asLong(0)).sum();
	}

	private static long disk(JsonNode stats, String operation) {
		return stats.path("blkio_stats")
			.path("io_service_bytes_recursive")
			.valueStream()
			.filter((entry) -> entry.path("op").asString("").equalsIgnoreCase(operation))
			.mapToLong((entry) -> entry.path("value").asLong(0))
			.sum();
	}

}
