package com.deblox.dockermod.cli.backups.repository;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.ClusterHosts;

/**
 * Recognizes the locks of the hosts that somebody has declared dead.
 *
 * @param contents shows the hostname with which each daemon's host has run restic
 */
public record DeadHosts(ClusterHosts hosts, RepositoryContents contents) implements Predicate<ResticLock> {

	private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

	/** A lock from after the loss shows that its host runs on. */
	@Override
	public boolean test(ResticLock lock) {
		return this.hosts.daemons()
			.entrySet()
			.stream()
			.flatMap((living) -> machinesOf(living.getKey(), living.getValue()))
			.noneMatch(lock.machine()::equals)
				&& this.hosts.losses()
					.stream()
					.filter((loss) -> loss.gone()
							&& lock.renewed().isBefore(Instant.ofEpochMilli(loss.lost()).plus(CLOCK_SKEW)))
					.flatMap((loss) -> machinesOf(loss.dockerInstance(), loss.daemon()))
					.anyMatch(lock.machine()::equals);
	}

	private Stream<String> machinesOf(String node, String daemon) {
		return Stream.concat(Stream.of(node), this.contents.all()
			.stream()
			.filter((one) -> one.subject().equals(StoredBackup.CLUSTER) && one.values(Fence.DAEMON).contains(daemon))
			.map(StoredBackup::writer));
	}

}
