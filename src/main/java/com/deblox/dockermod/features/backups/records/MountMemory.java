package com.deblox.dockermod.features.backups.records;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.extensions.ProjectRecords;
import com.deblox.dockermod.features.moves.MoveListener;
import com.deblox.dockermod.features.moves.MoveOrder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers on all nodes what the backups have found in each volume and folder, and so
 * notices data that has vanished. It learns of the changes that somebody has asked for,
 * which are no loss. It has one record for each subject and host. Thread-safe.
 */
public record MountMemory(BackupRecords records, Clock clock) implements ProjectRecords, MoveListener {

	private static final Logger logger = LoggerFactory.getLogger(MountMemory.class);

	private static final String KIND = "mounts-of-";

	/** A record that never changed would expire. */
	private static final Duration RENEWAL = Duration.ofDays(30);

	/**
	 * Compares what a backup finds on a host with the last time. It keeps the facts of
	 * vanished data, so each further backup misses that, too.
	 * @param left the places that a label leaves out
	 * @return an error for each volume and folder whose data has vanished
	 */
	public List<Loss> compare(BackupSubject subject, NodeName host, List<MountFacts> found, List<String> left) {
		BackupSubject key = new BackupSubject(KIND + subject.kind(), subject.name(), subject.owner(), host.value());
		List<Loss> errors = new ArrayList<>();
		change(key, (before) -> {
			Set<String> known = before.stream().map(MountFacts::source).collect(Collectors.toSet());
			List<MountFacts> next = new ArrayList<>(found.stream().map((one) -> one.after(before)).toList());
			for (MountFacts former : before) {
				Predicate<MountFacts> isHeir = (one) -> one.source().equals(former.source())
						|| (!known.contains(one.source()) && one.sharesPlaceWith(former));
				Optional<String> loss = former.explainLoss(found, known);
				if (loss.isPresent()) {
					errors.add(new Loss("The data in " + former.source() + " on " + host + " has vanished, because "
							+ loss.get() + ": " + remedy(subject) + ".", former.isOnlyEmptied(found)));
					next.removeIf(isHeir);
					next.add(former.asVanished(found));
				}
				else if (Collections.disjoint(former.places(), left) && found.stream()
					.noneMatch((one) -> one.source().equals(former.source()) || one.sharesPlaceWith(former))) {
					// only this backup leaves it out, or its container is gone
					next.add(former);
				}
			}
			return next;
		});
		return errors;
	}

	static String remedy(BackupSubject subject) {
		return "mount its disk and repeat the backup, restore the last complete backup, or accept the loss with 'dockermod backups create --forget "
				+ (subject.kind().equals(MoveOrder.VOLUME) ? "--volume " : "") + subject.project().asArguments()
				+ "'. If a mount needs no backup, such as a cache or a spool, name it in the label "
				+ Labels.BACKUP_LEAVE;
	}

	/**
	 * Returns the volumes and folders of a subject whose data is gone.
	 * @param losses the records with such data
	 */
	static List<String> findVanished(List<BackupRecord> losses, BackupSubject subject) {
		return losses.stream()
			.filter((one) -> describes(one.subject(), subject))
			.flatMap((one) -> factsOf(one).stream())
			.filter(MountFacts::vanished)
			.map(MountFacts::source)
			.sorted()
			.toList();
	}

	static boolean hasLoss(BackupRecord last) {
		return factsOf(last).stream().anyMatch(MountFacts::vanished);
	}

	private boolean misses(BackupSubject subject) {
		return !findVanished(this.records.withMounts(), subject).isEmpty();
	}

	private static boolean describes(BackupSubject key, BackupSubject subject) {
		return key.kind().equals(KIND + subject.kind()) && key.project().equals(subject.project())
				&& (subject.from().isEmpty() || subject.from().equals(key.from()));
	}

	/**
	 * Accepts the loss of what has vanished. Without an owner, the order means the
	 * administrators.
	 * @return whether anything had vanished
	 */
	public boolean accept(MoveOrder order) {
		List<BackupSubject> named = (order.kind().equals("name") ? Stream.of(MoveOrder.PROJECT, MoveOrder.CONTAINER)
				: Stream.of(order.kind()))
			.map((kind) -> new BackupSubject(kind, order.name(), ProjectName.ownerOfLabel(order.owner()),
					Objects.requireNonNullElse(order.from(), "")))
			.filter(this::misses)
			.toList();
		drop((key, facts) -> facts.vanished() && named.stream().anyMatch((subject) -> describes(key, subject)));
		return !named.isEmpty();
	}

	/** Lets the next backups take each volume and folder as they find it. */
	public void forgetAll() {
		drop((key, facts) -> true);
	}

	@Override
	public void forget(ProjectName project) {
		forget(project, (facts) -> true);
	}

	public void forget(ProjectName project, Predicate<MountFacts> which) {
		drop((key, facts) -> isOf(key, project) && which.test(facts));
	}

	/** Runs before a restore, whose rollback would leave other times of creation. */
	public void restoring(String host, List<String> sources) {
		replace(host, sources, MountFacts::afterRollback);
	}

	/** Notes that a restore has written some volumes and folders. */
	public void restored(String host, List<String> sources) {
		drop((key, facts) -> key.from().equals(host) && UnixPaths.isIn(facts.source(), sources));
	}

	/** Also forgets the hosts that had this data before, and its anonymous volumes. */
	public void restored(ProjectName project, String host, List<String> sources) {
		restored(host, sources);
		forget(project, (facts) -> facts.isAnonymous() || UnixPaths.isIn(facts.source(), sources));
	}

	@Override
	public void moved(NodeName from, NodeName to, List<String> sources) {
		replace(to.value(), sources, MountFacts::ofCopy);
		Predicate<MountFacts> isMoved = (facts) -> UnixPaths.isIn(facts.source(), sources);
		for (BackupRecord last : on(from.value())) {
			BackupSubject key = last.subject();
			List<MountFacts> copies = factsOf(last).stream().filter(isMoved).map(MountFacts::ofCopy).toList();
			if (!copies.isEmpty()) {
				change(new BackupSubject(key.kind(), key.name(), key.owner(), to.value()),
						(before) -> Stream.concat(before.stream().filter(isMoved.negate()), copies.stream()).toList());
				change(key, (before) -> before.stream().filter(isMoved.negate()).toList());
			}
		}
	}

	private static boolean isOf(BackupSubject key, ProjectName project) {
		return key.kind().equals(KIND + MoveOrder.PROJECT) && key.project().equals(project);
	}

	private List<BackupRecord> on(String host) {
		return this.records.withMounts().stream().filter((last) -> last.subject().from().equals(host)).toList();
	}

	private void replace(String host, List<String> sources, UnaryOperator<MountFacts> change) {
		on(host).forEach((last) -> change(last.subject(),
				(before) -> before.stream()
					.map((facts) -> UnixPaths.isIn(facts.source(), sources) ? change.apply(facts) : facts)
					.toList()));
	}

	/** With the last vanished data of a subject, its problem ends. */
	private void drop(BiPredicate<BackupSubject, MountFacts> which) {
		for (BackupRecord last : this.records.withMounts()) {
			BackupSubject key = last.subject();
			List<MountFacts> dropped = factsOf(last).stream().filter((facts) -> which.test(key, facts)).toList();
			if (!dropped.isEmpty()) {
				change(key, (before) -> before.stream().filter((facts) -> !which.test(key, facts)).toList());
			}
			if (dropped.stream().anyMatch(MountFacts::vanished)) {
				Stream.of("", key.from())
					.map((from) -> new BackupSubject(key.kind().substring(KIND.length()), key.name(), key.owner(),
							from))
					.filter((subject) -> !this.records.get(subject).error().isEmpty() && !misses(subject))
					.forEach(
							(subject) -> store(subject, () -> this.records.amend(subject, BackupRecord::withoutError)));
			}
		}
	}

	private void change(BackupSubject key, UnaryOperator<List<MountFacts>> change) {
		synchronized (this.records) {
			BackupRecord last = this.records.get(key);
			List<MountFacts> next = change.apply(factsOf(last))
				.stream()
				.sorted(Comparator.comparing(MountFacts::source))
				.toList();
			if (!next.equals(factsOf(last))
					|| (!next.isEmpty() && last.changed() < this.clock.millis() - RENEWAL.toMillis())) {
				store(key, () -> this.records.write(key, (same) -> BackupRecord.ofMounts(key, next)));
			}
		}
	}

	/** This node has the change anyway, and passes it on later. */
	private static void store(BackupSubject key, Runnable write) {
		try {
			write.run();
		}
		catch (RuntimeException ex) {
			logger.warn("The other nodes may not know the mounts of {} yet: {}", key.name(), ex.toString());
		}
	}

	private static List<MountFacts> factsOf(BackupRecord last) {
		return Objects.requireNonNullElse(last.mounts(), List.of());
	}

	/**
	 * The error about one volume or folder.
	 *
	 * @param isOnlyEmptied whether the backup still has what the project runs on
	 */
	public record Loss(String error, boolean isOnlyEmptied) {
	}

}
