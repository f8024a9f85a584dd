package com.deblox.dockermod.cli.backups.cluster;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;

/**
 * The repositories of the living hosts, as their last runs have reported them. Hosts with
 * a folder each have different backups.
 */
public record HostRepositories(List<JsonNode> hosts) {

	/**
	 * Returns one host for each repository, first the one with the most and the newest
	 * backups.
	 */
	public List<String> bestFirst() {
		Map<String, String> byStorage = new LinkedHashMap<>();
		this.hosts.stream()
			.sorted(Comparator.comparingLong((JsonNode host) -> countOutdated(host, false))
				.thenComparingLong((host) -> countOutdated(host, true)))
			.forEachOrdered((host) -> byStorage.putIfAbsent(CliJson.text(host, "storage"), nameOf(host)));
		return List.copyOf(byStorage.values());
	}

	/**
	 * Names a host whose repository has a backup from after a time, and how to use it.
	 */
	public Optional<String> describeNewer(BackupSubject subject, Instant time) {
		return this.hosts.stream()
			.filter((host) -> timeOf(host, subject.key()).isAfter(time))
			.max(Comparator.comparing((host) -> timeOf(host, subject.key())))
			.map((host) -> "The repository of " + nameOf(host) + " has a newer backup of " + subject.fullName()
					+ ", from " + timeOf(host, subject.key()).truncatedTo(ChronoUnit.SECONDS)
					+ ": to take it, run this command on that host, or with --node ssh://USER@" + nameOf(host) + ".");
	}

	/** Counts the projects of which another host has a newer backup of a kind. */
	private long countOutdated(JsonNode host, boolean isPartial) {
		return this.hosts.stream()
			.flatMap((other) -> other.path("saved")
				.propertyNames()
				.stream()
				.filter((key) -> key.startsWith(BackupSubject.PARTIAL) == isPartial
						&& timeOf(other, key).isAfter(timeOf(host, key))))
			.distinct()
			.count();
	}

	private static Instant timeOf(JsonNode host, String key) {
		return Instant.ofEpochMilli(host.path("saved").path(key).asLong(0));
	}

	private static String nameOf(JsonNode host) {
		return CliJson.text(host, "dockerInstance");
	}

}
