package com.deblox.dockermod.cli.backups.repository;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The side of the cluster that makes a run's backups.
 *
 * @param node the node that the run is connected to
 * @param daemons the daemons of the living hosts, by their names
 * @param returned the losses whose hosts are back in this cluster
 * @param fences those against its hosts, which only a side has that the cluster has
 * replaced
 */
public record ClusterSide(String node, Map<String, String> daemons, List<String> returned, List<Fence> fences) {

	/** That of a run that has not asked the cluster yet. */
	public static final ClusterSide UNKNOWN = new ClusterSide("", Map.of(), List.of(), List.of());

	public boolean isReplaced() {
		return !this.fences.isEmpty();
	}

	/** Returns the tags of a backup with the data of some hosts. */
	public Stream<String> tagsOf(Stream<String> hosts) {
		return Stream.concat(
				hosts.distinct()
					.flatMap((host) -> Stream.ofNullable(this.daemons.get(host)))
					.map((daemon) -> StoredBackup.tag(Fence.DAEMON, daemon)),
				this.returned.stream().map((loss) -> StoredBackup.tag(Fence.RETURNED, loss)));
	}

	/** Whether a new backup with these tags is of replaced data. */
	public boolean isFenced(List<String> tags) {
		StoredBackup backup = new StoredBackup("", Instant.EPOCH, "", tags);
		return this.fences.stream().anyMatch((fence) -> fence.excludes(backup, List.of()));
	}

}
