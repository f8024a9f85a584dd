package com.deblox.dockermod.cli.backups.repository;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * What a repository has at one moment.
 *
 * @param all the snapshots of DockerMod as they are stored, the oldest first
 */
public record RepositoryContents(List<StoredBackup> all) {

	public List<Fence> fences() {
		// one without a daemon only says that hosts have returned
		return this.all.stream()
			.filter(RepositoryContents::isFence)
			.map(Fence::new)
			.filter((one) -> !one.daemon().isEmpty())
			.toList();
	}

	private static boolean isFence(StoredBackup snapshot) {
		return snapshot.tags().contains(Fence.TAG);
	}

	/**
	 * Returns the backups, also unfinished ones. Those behind a fence have the result
	 * {@link StoredBackup#REPLACED}, whatever their runs have said.
	 */
	public List<StoredBackup> backups() {
		List<Fence> fences = fences();
		return this.all.stream()
			.filter((one) -> !isFence(one))
			.map((one) -> (one.hasResult() && fences.stream().anyMatch((fence) -> fence.excludes(one, this.all)))
					? one.asReplaced() : one)
			.toList();
	}

	/**
	 * Returns the finished backups, each only with its latest tags, and those of its
	 * {@linkplain PartialBackup base}.
	 */
	public List<StoredBackup> finished() {
		Map<String, StoredBackup> latest = new LinkedHashMap<>();
		backups().stream()
			.filter(StoredBackup::hasResult)
			.forEachOrdered((one) -> latest.merge(one.key(), one,
					BinaryOperator.maxBy(Comparator.comparingInt((version) -> version.tags().size()))));
		List<StoredBackup> finished = List.copyOf(latest.values());
		return finished.stream()
			.map((one) -> one.findBase(finished).map(new PartialBackup(one)::on).orElse(one))
			.toList();
	}

	/**
	 * Whether the cluster has replaced data since a backup, which then stands for no new
	 * one. A fence from a clock that was ahead of this time does not count.
	 */
	public boolean hasFenceAfter(StoredBackup backup, Instant until) {
		return fences().stream()
			.map((fence) -> fence.snapshot().time())
			.anyMatch((time) -> time.isAfter(backup.time()) && time.isBefore(until));
	}

	/** Whether a snapshot says that the host of a fence is back in the cluster. */
	public boolean hasReturned(Fence fence) {
		return this.all.stream().anyMatch((one) -> one.values(Fence.RETURNED).contains(fence.loss()));
	}

}
