package com.deblox.dockermod.features.backups.records;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.LastBackups;
import com.deblox.dockermod.features.deploys.extensions.ProjectRecords;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers on all nodes how the last backup of each subject has ended, and finds the
 * backups that have failed. Thread-safe.
 */
public final class BackupRecords implements LastBackups, ProjectRecords, ProblemSource {

	private static final Logger logger = LoggerFactory.getLogger(BackupRecords.class);

	/**
	 * A failed try ends as a problem when backups have gone on without tries for this
	 * time.
	 */
	private static final Duration TRIES_ENDED = Duration.ofDays(2);

	/** For this time, the record of a subject that is gone waits for its restore. */
	private static final Duration KEPT = Duration.ofDays(90);

	/** It has a record of its own, because older nodes would drop a new field. */
	private static final BackupSubject DECLINED = new BackupSubject(BackupSubject.CLUSTER.kind(), "declined", "", "");

	/** Begins the error of a partial backup, which the next one takes back. */
	private static final String OF_PARTIAL = "In the hourly backup: ";

	private final DurableMap<BackupRecord> map;

	private final BackupSubjects subjects;

	private final Clock clock;

	public BackupRecords(DurableMap<BackupRecord> map, BackupSubjects subjects, Clock clock) {
		this.map = map;
		this.subjects = subjects;
		this.clock = clock;
		map.expire((last) -> last.nightly() == null && last.changed() < clock.millis() - KEPT.toMillis()
				&& (last.data() == null || !last.data().present()) && subjects.find(last.subject()).isEmpty());
	}

	/** Whether an entry is in the backup of the cluster. */
	public static boolean outlivesHosts(String key) {
		return key.startsWith(BackupSubject.CLUSTER.kind() + "/");
	}

	/**
	 * Records the end of a backup. It does not throw, because the archive matters more.
	 * @param error why it is not complete, or an empty string
	 */
	public void note(MoveOrder order, String error) {
		note(order, (last) -> Optional.of(ended(last, error)));
	}

	/**
	 * Records the end of a partial backup. It is no complete one, and does not hide the
	 * failure of one.
	 */
	public void notePartial(MoveOrder order, String error) {
		note(order,
				(last) -> Optional.of(last)
					.filter((one) -> one.error().isEmpty() || one.error().startsWith(OF_PARTIAL))
					.map((one) -> error.isEmpty() ? one.withoutError() : ended(one, OF_PARTIAL + error)));
	}

	private BackupRecord ended(BackupRecord last, String error) {
		return last.ended(this.clock.millis(), error, this.subjects.daemonOf(last.subject()));
	}

	private synchronized void note(MoveOrder order, Function<BackupRecord, Optional<BackupRecord>> change) {
		try {
			BackupSubjects.Found found = this.subjects.find(order);
			if (found != null) {
				change.apply(get(found.subject())).ifPresent(this.map::write);
			}
		}
		catch (RuntimeException ex) {
			logger.warn("The other nodes may not know of the backup of {}: {}", order.name(), ex.toString());
		}
	}

	/** Returns the record of a subject, which is blank if nothing is known. */
	public BackupRecord get(BackupSubject subject) {
		BackupRecord last = this.map.copy().get(subject.key());
		return (last != null) ? last : new BackupRecord(subject, 0, 0, "", null, null, null);
	}

	/** Stores a new fact, and so changes the time of the record. */
	public synchronized void write(BackupSubject subject, UnaryOperator<BackupRecord> change) {
		this.map.write(change.apply(get(subject)));
	}

	/** Keeps the time of the record, so that a later backup wins. */
	public synchronized void amend(BackupSubject subject, UnaryOperator<BackupRecord> change) {
		BackupRecord last = get(subject);
		this.map.amend(last, change.apply(last));
	}

	/** Records the end of a restore. A failed backup keeps its time. */
	public synchronized void noteRestore(BackupSubject subject, boolean worked, String error, String untried) {
		UnaryOperator<BackupRecord> change = (last) -> last.restored(this.clock.millis(), worked, error, untried);
		if (get(subject).error().isEmpty()) {
			write(subject, change);
		}
		else {
			amend(subject, change);
		}
	}

	/** Whether somebody has said that the cluster wants no backups. */
	public boolean isDeclined() {
		BackupRecord.Nightly answer = get(DECLINED).nightly();
		BackupRecord.Nightly nightly = get(BackupSubject.CLUSTER).nightly();
		// a setup through an older node changes only the record of the cluster
		return answer != null && !answer.expected() && (nightly == null || !nightly.expected());
	}

	public synchronized void setDeclined(boolean isDeclined) {
		BackupRecord.Nightly answer = get(DECLINED).nightly();
		if (isDeclined != (answer != null && !answer.expected())) {
			write(DECLINED, (last) -> last.with(BackupRecord.Nightly.blank("").expecting(!isDeclined)));
		}
	}

	/** Returns the records of the hosts that make backups. */
	public List<BackupRecord> setups() {
		return this.map.copy().all().values().stream().filter((last) -> last.setup() != null).toList();
	}

	/** Whether the cluster has nightly backups, and not only such with {@code --live}. */
	public boolean stopsAtNight() {
		BackupRecord.Nightly nightly = get(BackupSubject.CLUSTER).nightly();
		List<BackupRecord> hosts = setups();
		return nightly != null && nightly.expected()
				&& (hosts.isEmpty() || hosts.stream()
					.map(BackupRecord::setup)
					.anyMatch((one) -> one == null || !Boolean.TRUE.equals(one.live())));
	}

	/** Returns the paths of restic's own files in the folder that a host backs up to. */
	public Stream<String> repositoryOn(NodeName host) {
		return Optional.ofNullable(get(BackupSubject.ofHost(host.value())).setup())
			.map((setup) -> setup.folder())
			.stream()
			.flatMap((folder) -> Stream.of("config", "data", "index", "keys", "locks", "snapshots")
				.map((name) -> folder + "/" + name));
	}

	List<BackupRecord> withMounts() {
		return this.map.copy().all().values().stream().filter((last) -> last.mounts() != null).toList();
	}

	public List<BackupRecord> ofKind(String kind) {
		return this.map.copy().all().values().stream().filter((last) -> last.subject().kind().equals(kind)).toList();
	}

	/** Returns the projects that have data on a host, from memory. */
	public List<BackupSubject> withDataOn(NodeName host) {
		return this.subjects.projects()
			.stream()
			.filter((one) -> !isCopy(one.subject()) && this.subjects.hasDataOn(one, host))
			.map(BackupSubjects.Found::subject)
			.toList();
	}

	/** Returns the copies of trials that are not removed yet. */
	public List<BackupRecord.Copy> copies() {
		BackupRecord.Nightly nightly = get(BackupSubject.CLUSTER).nightly();
		return (nightly != null) ? nightly.copies() : List.of();
	}

	/** Whether it is such a copy. No label marks that of a user. */
	public boolean isCopy(BackupSubject subject) {
		return subject.kind().equals(MoveOrder.PROJECT) && isCopy(subject.project());
	}

	@Override
	public boolean isCopy(ProjectName project) {
		return copies().stream().anyMatch((copy) -> new ProjectName(copy.owner(), copy.name()).equals(project));
	}

	/** Returns the subjects of which a restore has worked in this cluster. */
	public List<BackupSubject> restored() {
		return this.map.copy()
			.all()
			.values()
			.stream()
			.filter((last) -> last.restore() != null && last.restore().worked() > 0)
			.map(BackupRecord::subject)
			.toList();
	}

	/**
	 * Notes which projects have come to this host, or were removed from it. After the
	 * loss of a host, nothing else could tell a removed project from a lost one.
	 */
	public synchronized void followProjects() {
		Node self = this.subjects.self();
		DaemonInfo own = self.engine();
		if (own == null || !self.isTracked() || !self.registered()) {
			return;
		}
		for (BackupRecord last : List.copyOf(this.map.copy().all().values())) {
			String now = this.subjects.daemonOf(last.subject());
			if (!Objects.equals(now, last.daemon()) && own.id().equals((now != null) ? now : last.daemon())) {
				this.map.amend(last, last.on(now));
			}
		}
	}

	/**
	 * Returns an error for each project that has had backups, and was lost with its
	 * hosts.
	 */
	public List<String> findLost() {
		return lost()
			.map((last) -> "The project " + last.subject().title() + " was lost with its host, and " + describe(last)
					+ ": restore it, or give it up with 'dockermod backups create --forget "
					+ last.subject().project().asArguments() + "'")
			.sorted()
			.toList();
	}

	/**
	 * Stops missing a lost project. Without an owner, it is one of the administrators.
	 */
	public synchronized void forget(MoveOrder order) {
		List<BackupRecord> named = lost()
			.filter((last) -> last.subject().name().equals(order.name())
					&& last.subject().owner().equals(ProjectName.ownerOfLabel(order.owner())))
			.toList();
		if (named.isEmpty()) {
			throw new EngineException(ErrorCode.NOT_FOUND, null, "No lost project has the name " + order.name()
					+ ", and no backup has found that its data has vanished: 'dockermod backups create --all --dry-run -o .' names those that it misses");
		}
		named.forEach((last) -> this.map.amend(last, last.on(null)));
	}

	/** No backup misses a purged project, even if its host is lost. */
	@Override
	public synchronized void forget(ProjectName project) {
		this.map.copy()
			.all()
			.values()
			.stream()
			.filter((last) -> last.daemon() != null && last.subject().project().equals(project))
			.toList()
			.forEach((last) -> this.map.amend(last, last.on(null)));
		ofKind(HeldData.KIND).stream()
			.filter((last) -> last.data() != null && last.subject().project().equals(project))
			.forEach((last) -> this.map.write(BackupRecord.ofData(last.subject(), null)));
	}

	private Stream<BackupRecord> lost() {
		List<Node> nodes = this.subjects.registeredNodes();
		return this.map.copy()
			.all()
			.values()
			.stream()
			.filter((last) -> last.daemon() != null && this.subjects.daemonOf(last.subject()) == null && nodes.stream()
				.noneMatch((node) -> node.engine() == null || node.engine().id().equals(last.daemon())));
	}

	@Override
	public @Nullable Last of(ProjectId project) {
		return Stream.of(project.node(), "")
			.map((from) -> new BackupSubject(MoveOrder.PROJECT, project.name(), project.owner(), from))
			.flatMap((subject) -> Stream.ofNullable(this.map.copy().get(subject.key())))
			.max(Comparator.comparingLong(BackupRecord::changed))
			.map((last) -> new Last((last.completed() > 0) ? Instant.ofEpochMilli(last.completed()).toString() : null,
					last.error().isEmpty() ? null : Instant.ofEpochMilli(last.changed()).toString(),
					last.error().isEmpty() ? null : last.error(),
					(last.restore() != null) ? show(last.restore()) : null, partialAfter(last),
					findSurvivor(last, project)))
			.orElse(null);
	}

	/** The hosts report what their repositories have. */
	private @Nullable String partialAfter(BackupRecord last) {
		return setups().stream()
			.flatMap((host) -> Stream
				.ofNullable(Objects.requireNonNull(host.setup()).saved().get(last.subject().partialKey())))
			.filter((time) -> time > last.completed())
			.max(Comparator.naturalOrder())
			.map((time) -> Instant.ofEpochMilli(time).toString())
			.orElse(null);
	}

	/** A backup on the host of the data is lost together with that. */
	private @Nullable String findSurvivor(BackupRecord last, ProjectId project) {
		List<BackupRecord.Setup> setups = setups().stream()
			.map((host) -> Objects.requireNonNull(host.setup()))
			.toList();
		long time = Stream.concat(Stream.of(project.node()), this.subjects.hostsWithData(last.subject()))
			.mapToLong((host) -> setups.stream()
				.filter((setup) -> !setup.storage().equals(host))
				.mapToLong((setup) -> setup.saved().getOrDefault(last.subject().key(), 0L))
				.max()
				.orElse(setups.isEmpty() ? last.completed() : 0))
			.reduce(last.completed(), Math::min);
		return (time > 0) ? Instant.ofEpochMilli(time).toString() : null;
	}

	private static LastRestore show(BackupRecord.Restore last) {
		return new LastRestore((last.worked() > 0) ? Instant.ofEpochMilli(last.worked()).toString() : null,
				last.error().isEmpty() ? null : Instant.ofEpochMilli(last.ended()).toString(),
				last.error().isEmpty() ? null : last.error(), last.untried().isEmpty() ? null : last.untried());
	}

	/** Returns the backups and the trials that have failed, from memory. */
	@Override
	public List<Problem> problems() {
		Collection<BackupRecord> all = this.map.copy().all().values();
		List<BackupRecord> losses = all.stream().filter(MountMemory::hasLoss).toList();
		return all.stream()
			.flatMap((last) -> Stream.concat(failedBackup(last, MountMemory.findVanished(losses, last.subject())),
					failedRestore(last)))
			.toList();
	}

	/** Vanished data stays a problem after a backup that has not looked at it. */
	private Stream<Problem> failedBackup(BackupRecord last, List<String> vanished) {
		if (last.error().isEmpty() && vanished.isEmpty()) {
			return Stream.empty();
		}
		BackupSubject subject = last.subject();
		String reason = vanished.isEmpty()
				? describe(last) + ": fix the error, and repeat 'dockermod backups "
						+ (setups().isEmpty() ? "create'" : "run'")
				: "the data in " + String.join(", ", vanished) + " has vanished, and " + describe(last) + ": "
						+ MountMemory.remedy(subject);
		return this.subjects.find(subject)
			.stream()
			.map((found) -> Problem.of(Problem.Kind.BACKUP_FAILED, found.home(), subject.title(), subject.owner(),
					Instant.ofEpochMilli(last.changed()), reason, last.error()));
	}

	private Stream<Problem> failedRestore(BackupRecord last) {
		BackupRecord.Restore restore = last.restore();
		if (restore == null || restore.error().isEmpty()
				|| restore.ended() + TRIES_ENDED.toMillis() < last.completed()) {
			return Stream.empty();
		}
		BackupSubject subject = last.subject();
		// the nightly run names the host of a volume or a container even if no other has
		// that
		// name
		return this.subjects.find(subject)
			.or(() -> this.subjects.find(new BackupSubject(subject.kind(), subject.name(), subject.owner(), ""))
				.filter((found) -> found.containers().isEmpty() && found.isOnlyOn(subject.from())))
			.stream()
			.map((found) -> Problem.of(Problem.Kind.RESTORE_FAILED, found.home(), last.subject().title(),
					last.subject().owner(), Instant.ofEpochMilli(restore.ended()),
					"the trial of its last backup has failed: fix the error, and repeat 'dockermod backups run --try'",
					restore.error()));
	}

	static String describe(BackupRecord last) {
		BackupSubject subject = last.subject();
		return (last.completed() == 0) ? subject.title() + " has no complete backup"
				: "the last complete backup of " + subject.title() + " is from "
						+ Instant.ofEpochMilli(last.completed()).truncatedTo(ChronoUnit.MINUTES);
	}

}
