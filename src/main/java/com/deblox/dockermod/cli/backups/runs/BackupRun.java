package com.deblox.dockermod.cli.backups.runs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.archives.BackupDownload;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.archives.BackupSeries;
import com.deblox.dockermod.cli.backups.cluster.ClusterBackup;
import com.deblox.dockermod.cli.backups.cluster.Fencing;
import com.deblox.dockermod.cli.backups.cluster.LeaseHolder;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.cluster.NightlyLease;
import com.deblox.dockermod.cli.backups.repository.ClusterSide;
import com.deblox.dockermod.cli.backups.repository.DeadHosts;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.RepositoryContents;
import com.deblox.dockermod.cli.backups.repository.Storage;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import org.jspecify.annotations.Nullable;

/**
 * What the nightly and the hourly run share: the lease, the archives, and the cluster's
 * part. Each step runs also if the one before has failed, as long as the run has its
 * lease.
 */
public abstract class BackupRun implements BackupSeries.Destination {

	private static final int MOST_PAUSES = 20;

	final NightlyClient client;

	final NightlySettings settings;

	public final Repository repository;

	final NightlyLease lease;

	final BackupOutput output;

	final Clock clock;

	final List<StoredBackup> stored = new ArrayList<>();

	final Set<String> errors = new LinkedHashSet<>();

	private String cluster = "";

	private ClusterSide side = ClusterSide.UNKNOWN;

	/** The snapshots of earlier runs, the oldest first. */
	private List<StoredBackup> before = List.of();

	/** Those that this run need not repeat. */
	private List<StoredBackup> recent = List.of();

	BackupRun(NightlyClient client, NightlySettings settings, Repository repository, BackupOutput output, Clock clock) {
		this.client = client;
		this.settings = settings;
		this.repository = repository;
		this.lease = new NightlyLease(LeaseHolder.BACKUP, client, clock, output.err());
		this.clock = clock;
		this.output = output;
	}

	/** The timers of two hosts fire within this time of each other. */
	abstract Duration window();

	/** Returns how long it waits for another run. */
	abstract Duration maxWait();

	/** Does the steps of the run, and returns the exit status. */
	abstract int save();

	/** Tells the cluster how the run has ended. The error can be empty. */
	abstract void report(String error);

	/** Whether another run's backup can take the place of one of this run. */
	abstract boolean accepts(StoredBackup other);

	/** Says whether a backup stops containers, unless the settings forbid that. */
	abstract DockerPath withMode(DockerPath path);

	/** Returns the id for its snapshots, which the first run creates. */
	abstract String clusterId();

	/** Ends a run that has nothing to do. */
	void skip() {
		this.output.say("Another run has just saved everything in " + this.repository + ".");
	}

	/** Sees each cluster's part before it is stored. */
	void compare(ClusterBackup now, List<BackupSubject> present, List<BackupSubject> awaited) {
	}

	/** Returns the snapshots of earlier runs, the oldest first. */
	List<StoredBackup> before() {
		return this.before;
	}

	public int preview() {
		this.before = ownSnapshots().backups();
		int status = series(true).status();
		this.output.say("These backups, and that of the cluster, would go to " + this.repository + ".");
		return status;
	}

	/**
	 * Makes a run, and returns the exit status. One that has given way to a restore goes
	 * on afterwards as a new one, because the cluster has changed.
	 */
	public static int run(Supplier<BackupRun> runs, boolean unlessDone) {
		BackupRun run = runs.get();
		Instant began = run.clock.instant();
		Instant since = unlessDone ? began.minus(run.window()) : Instant.MAX;
		for (int pauses = 0;; pauses++) {
			try {
				return run.run(since, pauses == 0);
			}
			catch (CommandException ex) {
				if (!run.lease.hasYielded() || pauses == MOST_PAUSES) {
					throw ex;
				}
			}
			run.output.say("A restore goes first, and this run goes on afterwards.");
			since = unlessDone ? since : began;
			run = runs.get();
		}
	}

	private int run(Instant since, boolean maySkip) {
		return this.lease.holdDuring(maxWait(), () -> saveUnlessDone(since, maySkip));
	}

	/**
	 * Saves what is due, once the run has its lease.
	 * @param since another run's backups from after this time are not repeated
	 * @param maySkip whether it ends at once if such a run has saved everything
	 */
	private int saveUnlessDone(Instant since, boolean maySkip) {
		try {
			RepositoryContents snapshots = ownSnapshots();
			this.before = snapshots.backups();
			this.repository.removeLocksOf(() -> new DeadHosts(this.client.clusterHosts(), snapshots));
			this.client.reportStorage(new Storage(this.settings));
			boolean trustsOthers = fence(snapshots);
			// a snapshot from a clock that was wrong must not end all later backups
			Instant until = this.clock.instant().plus(window());
			this.recent = this.before.stream()
				.filter((one) -> one.isWhole() && one.time().isAfter(since) && one.time().isBefore(until))
				.filter((one) -> trustsOthers && accepts(one) && !snapshots.hasFenceAfter(one, until))
				.toList();
			if (maySkip && this.recent.stream().anyMatch((one) -> one.tags().contains(StoredBackup.ALL))) {
				skip();
				return ExitStatus.SUCCESS;
			}
			this.cluster = clusterId();
			return save();
		}
		catch (CommandException ex) {
			if (!this.lease.hasYielded()) {
				attempt("The cluster does not know of this failure", () -> report(ex.getMessage()));
			}
			throw ex;
		}
	}

	/**
	 * Finds out on which side of the fences this run is, and adds the missing ones.
	 * @return whether the recent backups of other runs are known to be of this side
	 */
	private boolean fence(RepositoryContents snapshots) {
		Fencing fencing = new Fencing(this.client, this.repository, snapshots);
		this.side = fencing.side();
		if (isReplaced()) {
			fail(this.side.fences().getFirst().explain());
			return false;
		}
		attempt("The cluster does not know what the repository has", () -> fencing.report(oldestReported()));
		try {
			return !fencing.update();
		}
		catch (CommandException ex) {
			fail("The repository does not know that the data of a lost host is replaced. " + ex.getMessage());
			return false;
		}
	}

	/** Whether its node runs apart from the cluster, which has replaced that host. */
	boolean isReplaced() {
		return this.side.isReplaced();
	}

	/** What is gone for long would only make the cluster's records grow. */
	private Instant oldestReported() {
		return this.clock.instant().minus(Duration.ofDays(30));
	}

	private RepositoryContents ownSnapshots() {
		String id = this.client.clusterId();
		RepositoryContents snapshots = this.repository.list();
		this.repository.checkBelongsTo(id, snapshots.backups());
		return snapshots;
	}

	BackupSeries.Result saveArchives() {
		this.repository.awaitUnlocked();
		BackupSeries.Result series = series(false);
		Instant oldest = oldestReported();
		attempt("The cluster does not know what the repository has", () -> this.client.reportSaved(
				Stream.concat(this.before.stream(), this.stored.stream()).filter((one) -> one.time().isAfter(oldest))));
		this.errors.addAll(series.errors());
		// the project of a user has a problem of its own, which that user sees
		List<String> lacking = series.lacking()
			.stream()
			.filter((one) -> one.owner().isEmpty())
			.map(BackupSubject::fullName)
			.toList();
		if (!lacking.isEmpty()) {
			this.errors.add("No complete backup was made of " + String.join(", ", lacking));
		}
		return series;
	}

	int status(boolean isWhole) {
		return (this.errors.isEmpty() && isWhole) ? ExitStatus.SUCCESS
				: this.stored.isEmpty() ? ExitStatus.FAILED : ExitStatus.PARTIAL;
	}

	private BackupSeries.Result series(boolean dryRun) {
		return new BackupSeries(this.client.node(), this.output,
				(path) -> this.settings.has(NightlySettings.LIVE) ? path.with("live", true) : withMode(path), this)
			.run(dryRun, this.clock);
	}

	void saveCluster(List<BackupSubject> present, boolean areAll, boolean areSaved) {
		List<BackupSubject> awaited = this.client.awaited();
		Set<BackupSubject> subjects = new LinkedHashSet<>(present);
		subjects.addAll(awaited);
		ClusterBackup last = areAll ? null : lastCluster((one) -> true);
		if (last != null) {
			// the projects of a lost host still belong to the cluster
			subjects.addAll(last.subjects());
		}
		try (Upload upload = beginUpload(StoredBackup.CLUSTER)) {
			ClusterBackup now = ClusterBackup.collect(this.client, this.settings.folder(), subjects);
			compare(now, present, awaited);
			upload.open().write(now.json().toString().getBytes(StandardCharsets.UTF_8));
			upload.commit(Stream
				.concat((areSaved && this.errors.isEmpty()) ? Stream.of(StoredBackup.COMPLETE, StoredBackup.ALL)
						: Stream.of(StoredBackup.COMPLETE), this.settings.tags(this.before))
				.toList(), Stream.of(this.side.node()));
			this.stored.add(upload.stored());
		}
		catch (IOException ex) {
			throw Repository.failure(ex);
		}
	}

	@Nullable ClusterBackup lastCluster(Predicate<StoredBackup> counts) {
		return this.before.reversed()
			.stream()
			.filter((one) -> one.isComplete() && one.subject().equals(StoredBackup.CLUSTER) && counts.test(one))
			.findFirst()
			.flatMap(this::read)
			.orElse(null);
	}

	/** A damaged snapshot must not keep the next one from being made. */
	private Optional<ClusterBackup> read(StoredBackup snapshot) {
		try {
			return Optional.of(ClusterBackup.read(this.repository, snapshot));
		}
		catch (CommandException ex) {
			fail("The cluster's part of the last night cannot be read. " + ex.getMessage());
			return Optional.empty();
		}
	}

	void step(String consequence, Runnable step) {
		this.lease.confirm();
		attempt(consequence, step);
	}

	private void attempt(String consequence, Runnable step) {
		try {
			step.run();
		}
		catch (CommandException ex) {
			fail(consequence + ". " + ex.getMessage());
		}
	}

	void fail(String error) {
		if (this.errors.add(error)) {
			this.output.error(error);
		}
	}

	@Override
	public void checkOpen() {
		this.lease.confirm();
	}

	@Override
	public Optional<StoredBackup> findRecent(BackupSubject subject) {
		return this.recent.reversed().stream().filter((one) -> one.subject().equals(subject)).findFirst();
	}

	@Override
	public String fileOf(BackupSubject subject) {
		return StoredBackup.fileOf(subject);
	}

	@Override
	public BackupDownload.Archive store(BackupSubject subject, BackupDownload download, String file) {
		Upload upload = beginUpload(subject);
		try {
			return store(download, upload);
		}
		catch (CommandException ex) {
			// only once, because each attempt can stop containers
			if (!upload.lacksRoom() || isReplaced() || !spareHours().giveUpAll()) {
				throw ex;
			}
			return store(download, beginUpload(subject));
		}
	}

	private Upload beginUpload(BackupSubject subject) {
		// the upkeep belongs to the cluster, and not to a host that it has replaced
		if (!isReplaced()) {
			attempt("The oldest hourly backups are not removed", spareHours()::makeRoom);
		}
		return new Upload(this.repository, subject, this.cluster, this.side, this.clock);
	}

	private SpareHours spareHours() {
		return new SpareHours(this.repository, this.output, this.clock);
	}

	private BackupDownload.Archive store(BackupDownload download, Upload upload) {
		BackupDownload.Archive archive = download.to(upload);
		this.stored.add(upload.stored());
		return archive;
	}

}
