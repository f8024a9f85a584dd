package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One run of the nightly backup: the archives, the cluster's part, the removal of old
 * backups, and the tries. Each step runs also if the one before has failed, as long as
 * the run has its lease. An hourly run has only the first two steps.
 */
final class NightlyRun implements BackupSeries.Destination {

	/** The timers of two hosts fire within this time of each other. */
	private static final Duration RECENT = Duration.ofMinutes(30);

	private static final Duration RECENT_HOUR = Duration.ofMinutes(5);

	/** The other run can fill another repository, so an hourly one waits for it, too. */
	private static final Duration HOURLY_WAIT = Duration.ofMinutes(45);

	private static final Duration LAST_NIGHT = Duration.ofHours(36);

	private final BackupOutput output;

	private final Clock clock;

	private final NightlyLease lease;

	private final NightlySettings settings;

	private final Repository repository;

	private final NightlyClient client;

	/** Only an hourly run has one. */
	private final @Nullable HourlyChoice hour;

	private final List<StoredBackup> stored = new ArrayList<>();

	private final Set<String> errors = new LinkedHashSet<>();

	private String cluster = "";

	/** The snapshots of earlier runs, the oldest first. */
	private List<StoredBackup> before = List.of();

	/** Those that this run need not repeat. */
	private List<StoredBackup> recent = List.of();

	NightlyRun(NightlyClient client, NightlySettings settings, CliEnvironment environment, BackupOutput output,
			boolean hourly) {
		this.client = client;
		this.settings = settings;
		Repository repository = new Repository(settings, environment, output.err());
		this.repository = hourly ? repository.hourly() : repository;
		this.hour = hourly ? new HourlyChoice(client, settings.has(NightlySettings.LIVE), output) : null;
		this.lease = new NightlyLease(client, environment.clock(), output.err());
		this.clock = environment.clock();
		this.output = output;
	}

	int preview() {
		this.before = ownSnapshots();
		int status = series(true).status();
		this.output.say("These backups, and that of the cluster, would go to " + this.repository + ".");
		return status;
	}

	/** Returns the exit status. */
	int run(boolean unlessDone) {
		HourlyChoice hour = this.hour;
		Duration window = (hour != null) ? RECENT_HOUR : RECENT;
		Instant since = unlessDone ? this.clock.instant().minus(window) : Instant.MAX;
		IntSupplier work = () -> {
			try {
				this.before = ownSnapshots();
				this.client.reportStorage(new Storage(this.settings));
				// a snapshot from a clock that was wrong must not end all later backups
				Instant until = this.clock.instant().plus(window);
				this.recent = this.before.stream()
					.filter((one) -> one.isComplete() && one.time().isAfter(since) && one.time().isBefore(until))
					.filter((one) -> hour != null || !one.isHourly())
					.toList();
				if (this.recent.stream().anyMatch((one) -> one.tags().contains(StoredBackup.ALL))) {
					this.output.say("Another run has just saved everything in " + this.repository + ".");
					if (hour != null) {
						report("");
					}
					return ExitStatus.SUCCESS;
				}
				return (hour != null) ? saveHour(hour) : save();
			}
			catch (CommandException ex) {
				attempt("The cluster does not know of this failure", () -> report(ex.getMessage()));
				throw ex;
			}
		};
		return (hour != null) ? this.lease.holdDuring(HOURLY_WAIT, work) : this.lease.holdDuring(work);
	}

	private void report(String error) {
		if (this.hour != null) {
			this.client.reportHour(error);
		}
		else {
			this.client.reportNight(error);
		}
	}

	private List<StoredBackup> ownSnapshots() {
		String id = this.client.clusterId();
		List<StoredBackup> snapshots = this.repository.snapshots();
		this.repository.checkBelongsTo(id, snapshots);
		return snapshots;
	}

	private int save() {
		this.cluster = this.client.expect(true);
		step("The copy of an earlier trial is not removed", this.client::removeCopies);
		BackupSeries.Result series = saveArchives();
		List<BackupSubject> awaited = this.client.awaited();
		awaited.forEach((one) -> fail(
				one.fullName() + " has not come back with the cluster: repeat 'dockermod cluster restore', and add "
						+ RecoveryPlan.skipOption(one) + " to give it up"));
		// the try of a new, empty project of that name must not count as its restore
		List<StoredBackup> complete = this.stored.stream()
			.filter((one) -> one.isComplete() && !one.subject().equals(StoredBackup.CLUSTER)
					&& !awaited.contains(one.subject()))
			.toList();
		step("The cluster's secrets, tokens and certificates are not saved", () -> {
			saveCluster(series.subjects(), series.errors().isEmpty(), series.lacking().isEmpty());
			this.output.say("The cluster's secrets, tokens and certificates are saved in " + this.repository + ".");
		});
		// only now, because they are no reason for a second host to repeat the night
		this.errors.addAll(series.problems());
		step("The old backups are not removed", this::tidy);
		step("The check of the repository has failed: if 'restic check --read-data' finds damage, set up a new repository, and keep this one",
				this.repository::check);
		this.client.reportNight(String.join(". ", this.errors));
		boolean haveWorked = !this.settings.has(NightlySettings.TRY)
				|| new BackupTries(this.client, this.repository, this.lease, this.output).run(complete);
		return status(series.lacking().isEmpty() && haveWorked);
	}

	private int saveHour(HourlyChoice hour) {
		String id = this.client.clusterId();
		this.cluster = id.isEmpty() ? this.client.expect(true) : id;
		BackupSeries.Result series = saveArchives();
		this.errors.addAll(hour.missed());
		step("The cluster's secrets, tokens and certificates are not saved",
				() -> saveCluster(Stream.concat(series.subjects().stream(), hour.left(this.before)).toList(),
						series.errors().isEmpty(), series.lacking().isEmpty()));
		report(String.join(". ", this.errors));
		return status(series.lacking().isEmpty() && series.problems().isEmpty());
	}

	private BackupSeries.Result saveArchives() {
		this.repository.awaitUnlocked();
		BackupSeries.Result series = series(false);
		// a project that is gone for long would only make the record grow
		Instant oldest = this.clock.instant().minus(Duration.ofDays(30));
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

	private int status(boolean isWhole) {
		return (this.errors.isEmpty() && isWhole) ? ExitStatus.SUCCESS
				: this.stored.isEmpty() ? ExitStatus.FAILED : ExitStatus.PARTIAL;
	}

	private void tidy() {
		if (this.repository.isAppendOnly(this.stored)) {
			this.output.warning(this.repository
					+ " is append-only, so all old backups stay. To remove them, let the storage allow deletions during one 'dockermod backups run'.");
		}
		else {
			// the last part of the cluster replaces the early one
			this.stored.reversed()
				.stream()
				.filter((one) -> one.subject().equals(StoredBackup.CLUSTER))
				.skip(1)
				.forEach((early) -> this.repository.runAlone("forget", early.id()));
			this.repository.tidy(this.before);
		}
	}

	private BackupSeries.Result series(boolean dryRun) {
		return new BackupSeries(this.client.node(), this.output, (path) -> this.settings.has(NightlySettings.LIVE)
				? path.with("live", true) : path.with("stop", (this.hour == null) ? true : null), this)
			.run(dryRun, this.clock);
	}

	private void saveCluster(List<BackupSubject> present, boolean areAll, boolean areSaved) {
		List<BackupSubject> awaited = this.client.awaited();
		Set<BackupSubject> subjects = new LinkedHashSet<>(present);
		subjects.addAll(awaited);
		ClusterBackup last = areAll ? null : lastCluster((one) -> true);
		if (last != null) {
			// the projects of a lost host still belong to the cluster
			subjects.addAll(last.subjects());
		}
		try (Upload upload = new Upload(this.repository, StoredBackup.CLUSTER, this.cluster, this.clock)) {
			ClusterBackup now = ClusterBackup.collect(this.client, this.settings.folder(), subjects);
			// an hour must not use up the one report of a loss
			Stream.ofNullable((this.hour == null) ? lastCluster((one) -> !one.isHourly()) : null)
				.flatMap((one) -> one.lostWithHosts(now, present))
				.filter((one) -> !awaited.contains(one))
				.forEach((one) -> fail("The " + one.kind() + " " + one.fullName()
						+ " has gone with its host: if you need it, run 'dockermod backups restore " + one.name()
						+ " --at latest --folders'"));
			upload.open().write(now.json().toString().getBytes(StandardCharsets.UTF_8));
			upload.commit(Stream
				.concat((areSaved && this.errors.isEmpty()) ? Stream.of(StoredBackup.COMPLETE, StoredBackup.ALL)
						: Stream.of(StoredBackup.COMPLETE), this.settings.tags(this.before))
				.toList());
			this.stored.add(upload.stored());
		}
		catch (IOException ex) {
			throw Repository.failure(ex);
		}
	}

	private @Nullable ClusterBackup lastCluster(Predicate<StoredBackup> counts) {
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

	private void step(String consequence, Runnable step) {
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

	private void fail(String error) {
		if (this.errors.add(error)) {
			this.output.error(error);
		}
	}

	@Override
	public boolean waits() {
		return this.hour == null;
	}

	@Override
	public boolean takes(BackupSubject subject, Supplier<JsonNode> list) {
		return this.hour == null || this.hour.takes(subject, list.get(), this.before);
	}

	@Override
	public void checkOpen() {
		this.lease.confirm();
	}

	@Override
	public Optional<StoredBackup> findRecent(BackupSubject subject) {
		return this.recent.reversed().stream().filter((one) -> one.subject().equals(subject)).findFirst();
	}

	/** A project without a complete backup from the last night may hang. */
	@Override
	public Duration expectedTime(BackupSubject subject) {
		Instant since = this.clock.instant().minus(LAST_NIGHT);
		return this.before.reversed()
			.stream()
			.filter((one) -> one.subject().equals(subject) && one.time().isAfter(since))
			.findFirst()
			.filter(StoredBackup::isComplete)
			.map(StoredBackup::duration)
			.orElse(ChronoUnit.FOREVER.getDuration());
	}

	/** The run saves this part again at its end, with the secrets of all archives. */
	@Override
	public void beforeDelays(List<BackupSubject> subjects, boolean areAll) {
		step("The cluster's secrets, tokens and certificates are not saved",
				() -> saveCluster(subjects, areAll, false));
	}

	@Override
	public String fileOf(BackupSubject subject) {
		return StoredBackup.fileOf(subject);
	}

	@Override
	public BackupDownload.Archive store(BackupSubject subject, BackupDownload download, String file) {
		Upload upload = new Upload(this.repository, subject, this.cluster, this.clock);
		BackupDownload.Archive archive = download.to(upload);
		this.stored.add(upload.stored());
		return archive;
	}

}
