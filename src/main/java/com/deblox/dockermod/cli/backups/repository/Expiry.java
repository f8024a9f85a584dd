package com.deblox.dockermod.cli.backups.repository;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the backups to forget among those that restic's policy does not see. */
public final class Expiry {

	private static final Duration HOURS_KEPT = Duration.ofDays(1);

	private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

	private Expiry() {
	}

	/**
	 * Returns the hourly backups that are more than a day old. The day counts back from a
	 * subject's last complete backup, so a lost project keeps its last hours. A backup
	 * from a wrong clock does not count.
	 */
	static List<StoredBackup> ofHours(List<StoredBackup> backups, Instant now) {
		Instant limit = now.plus(CLOCK_SKEW);
		Map<String, Instant> last = backups.stream()
			.filter((one) -> one.counts() && one.time().isBefore(limit))
			.collect(Collectors.toMap(StoredBackup::file, StoredBackup::time,
					BinaryOperator.maxBy(Comparator.<Instant>naturalOrder())));
		Set<StoredBackup> bases = bases(backups);
		return backups.stream()
			.filter((one) -> one.isHourly() && !bases.contains(one)
					&& one.time().plus(HOURS_KEPT).isBefore(last.getOrDefault(one.file(), limit)))
			.toList();
	}

	/**
	 * Returns the hourly backups that can give way on a full disk, the oldest first. Each
	 * subject keeps its last backup, and the one that a restore would take now.
	 */
	public static List<StoredBackup> spareHours(List<StoredBackup> backups, Instant now) {
		List<StoredBackup> past = backups.stream()
			.filter((one) -> !one.isReplaced() && one.time().isBefore(now.plus(CLOCK_SKEW)))
			.sorted(Comparator.comparing(StoredBackup::time))
			.toList();
		Set<StoredBackup> kept = new HashSet<>(bases(backups));
		kept.addAll(lastOfEach(past.stream()));
		kept.addAll(lastOfEach(past.stream().filter(StoredBackup::counts)));
		return past.stream().filter((one) -> one.isHourly() && !kept.contains(one)).toList();
	}

	private static Collection<StoredBackup> lastOfEach(Stream<StoredBackup> sorted) {
		return sorted.collect(Collectors.toMap(StoredBackup::file, (one) -> one, (older, newer) -> newer)).values();
	}

	/** Returns the backups that have the deferred or the deleted data of others. */
	static Set<StoredBackup> bases(List<StoredBackup> backups) {
		return backups.stream()
			.filter(StoredBackup::counts)
			.flatMap((one) -> one.findBase(backups).stream())
			.collect(Collectors.toSet());
	}

	/**
	 * Returns the backups of replaced data, except for the last one of each subject and
	 * host, which can have rows that the cluster lacks.
	 */
	static List<StoredBackup> ofReplaced(List<StoredBackup> replaced) {
		Map<List<Object>, StoredBackup> last = replaced.stream()
			.collect(Collectors.toMap((one) -> List.of(one.file(), one.host(), one.values(Fence.DAEMON)), (one) -> one,
					BinaryOperator.maxBy(Comparator.comparing(StoredBackup::time))));
		return replaced.stream().filter((one) -> !last.containsValue(one)).toList();
	}

}
