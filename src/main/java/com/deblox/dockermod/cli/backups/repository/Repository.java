package com.deblox.dockermod.cli.backups.repository;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.JoinedBackup;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;

/**
 * The backups in a restic repository. Reads take no lock, so they also work with
 * read-only credentials, and after a host has burned with its lock.
 */
public final class Repository {

	/** restic takes the lock of another host for stale after 30 minutes. */
	private static final Duration LOCK_TIME = Duration.ofMinutes(35);

	/** A project with jobs cannot be deployed during its backup. */
	public static final Duration HOURLY_LIMIT = Duration.ofMinutes(10);

	/** A wrong key looks like an outage to restic, and somebody waits for the command. */
	private static final Duration OPENING = Duration.ofSeconds(15);

	private static final Pattern TOO_OLD = Pattern.compile("restic 0\\.(\\d|1[0-3])\\.\\d+");

	private static final Duration POLL = Duration.ofSeconds(5);

	private static final int MOST_ERRORS = 20;

	private static final int CHECKED_PARTS = 28;

	private final NightlySettings settings;

	private final CliEnvironment environment;

	private final LinePrinter err;

	private Duration patience = LOCK_TIME;

	private final ResticLocks locks = new ResticLocks((words) -> run(words.toArray(String[]::new)));

	private Supplier<Predicate<ResticLock>> dead = () -> (lock) -> false;

	private boolean isHourly;

	private boolean outlastsOutages;

	private final Set<String> shownErrors = ConcurrentHashMap.newKeySet();

	public Repository(NightlySettings settings, CliEnvironment environment, LinePrinter err) {
		this.settings = settings;
		this.environment = environment;
		this.err = err;
	}

	/** Returns the repository as a timer reaches it, without the user's session. */
	public Repository unattended() {
		Map<String, String> variables = new TreeMap<>(this.environment.env());
		variables.keySet().retainAll(List.of("PATH", "HOME", "USER", "LOGNAME"));
		// ssh asks this program in place of the terminal
		variables.putAll(Map.of("SSH_ASKPASS", "false", "SSH_ASKPASS_REQUIRE", "force"));
		return new Repository(this.settings,
				new CliEnvironment(variables, this.environment.in(), this.environment.out(), this.environment.err(),
						false, this.environment.socket(), this.environment.clock()),
				this.err);
	}

	/**
	 * Returns the repository for an hourly run, which must not keep a restore waiting.
	 */
	public Repository hourly() {
		Repository hourly = new Repository(this.settings, this.environment, this.err);
		hourly.isHourly = true;
		hourly.patience = Duration.ofMinutes(1);
		return hourly;
	}

	/** Lets restic wait as long as it likes for a storage that it cannot open. */
	public void outlastOutages() {
		this.outlastsOutages = true;
	}

	public String tagOfRun() {
		return this.isHourly ? StoredBackup.HOURLY : StoredBackup.OURS;
	}

	public void checkVersion() {
		Matcher old = TOO_OLD.matcher(run("version"));
		if (old.lookingAt()) {
			throw new CommandException(ExitStatus.FAILED, "This host has " + old.group()
					+ ", which cannot open the repositories of later versions: install 0.14 or later from https://github.com/restic/restic/releases as /usr/local/bin/restic");
		}
	}

	public Restic start(List<String> arguments) throws IOException {
		Duration limit = this.isHourly ? HOURLY_LIMIT : Restic.LIMIT;
		return new Restic(this.settings, this.environment, arguments,
				new Restic.Limits(limit, this.outlastsOutages ? Restic.LIMIT : OPENING), this::showError);
	}

	private void showError(String error) {
		if (this.shownErrors.size() < MOST_ERRORS && this.shownErrors.add(error)) {
			this.err.printNow("Warning: restic tries again after this error of " + this + ": " + error);
		}
	}

	public String run(String... arguments) {
		try (Restic restic = start(List.of(arguments))) {
			return restic.finish();
		}
		catch (IOException ex) {
			throw failure(ex);
		}
	}

	public static CommandException failure(IOException cause) {
		return new CommandException(ExitStatus.FAILED, String.valueOf(cause.getMessage()), cause);
	}

	/** Runs a command that needs the repository for itself. */
	public void runAlone(String... arguments) {
		try {
			run(arguments);
		}
		catch (CommandException ex) {
			awaitUnlocked();
			run(arguments);
		}
	}

	/** Names the locks that need not expire. It is asked again during a wait. */
	public void removeLocksOf(Supplier<Predicate<ResticLock>> dead) {
		this.dead = dead;
	}

	/** Removes the locks of dead processes and hosts, and returns the others. */
	public List<ResticLock> clearLocks() {
		return this.locks.clear((lock) -> this.dead.get().test(lock));
	}

	/** Waits for the locks that {@link #clearLocks()} leaves. */
	public void awaitUnlocked() {
		List<ResticLock> left = clearLocks();
		if (!left.isEmpty()) {
			this.err.printNow("Waiting for " + this + ", which is locked by " + left.getFirst().describe() + ".");
		}
		for (; !left.isEmpty(); left = clearLocks()) {
			if (!this.patience.isPositive()) {
				throw new CommandException(ExitStatus.FAILED, this + " stays locked by " + left.getFirst().describe());
			}
			this.patience = this.patience.minus(POLL);
			LockSupport.parkNanos(POLL.toNanos());
		}
	}

	/** Returns the backups, also unfinished ones, the oldest first. */
	List<StoredBackup> snapshots() {
		return list().backups();
	}

	public RepositoryContents list() {
		return new RepositoryContents(CliJson.read(listSnapshots())
			.valueStream()
			.map(StoredBackup::of)
			.filter((one) -> !one.value("cluster").isEmpty())
			.sorted(Comparator.comparing(StoredBackup::time))
			.toList());
	}

	private String listSnapshots() {
		try {
			String json = run("snapshots", "--no-lock", "--json", "--tag", StoredBackup.OURS, "--tag",
					StoredBackup.HOURLY, "--tag", Fence.TAG);
			// the address and the credentials have worked, so a later error can pass
			outlastOutages();
			return json;
		}
		catch (CommandException ex) {
			// an old restic goes on with the repository that it has created
			try {
				checkVersion();
			}
			catch (CommandException old) {
				throw (old.getCause() != null) ? ex
						: new CommandException(ex.status(), ex.getMessage() + "\n" + old.getMessage(), ex);
			}
			throw ex;
		}
	}

	public List<StoredBackup> backups() {
		return list().finished();
	}

	/**
	 * Whether the storage deletes nothing. To add a tag, restic writes a new snapshot and
	 * deletes the old one, so each new backup has tested that.
	 */
	public boolean isAppendOnly(List<StoredBackup> added) {
		return !added.isEmpty() && snapshots().stream()
			.filter((one) -> !one.hasResult())
			.map(StoredBackup::mark)
			.collect(Collectors.toSet())
			.containsAll(added.stream().map(StoredBackup::mark).toList());
	}

	/**
	 * The empty projects of a new cluster must not displace the backups of a lost one.
	 */
	public void checkBelongsTo(String cluster, List<StoredBackup> snapshots) {
		if (snapshots.stream().anyMatch((one) -> !one.value("cluster").equals(cluster))) {
			throw new CommandException(ExitStatus.FAILED, this
					+ " has the backups of another cluster: bring that one back with 'dockermod cluster restore', or choose another repository");
		}
	}

	public void noteTry(StoredBackup backup, String result) {
		runAlone("tag", "--add", StoredBackup.tag("try", result), backup.id());
		if (backups().stream().noneMatch((one) -> one.mark().equals(backup.mark()) && one.tried().equals(result))) {
			throw new CommandException(ExitStatus.FAILED,
					"restic has not tagged the backup " + backup.shortId() + ": check that " + this + " has room");
		}
	}

	/** Opens one of the {@link #backups()}, together with its deferred data. */
	public InputStream open(StoredBackup backup) {
		InputStream own = dump(backup.id(), backup.file());
		return backup.deferred().isEmpty() ? own
				: new JoinedBackup(own, () -> new PartialBackup(backup).base().map((id) -> dump(id, backup.file())));
	}

	private InputStream dump(String id, String file) {
		try {
			return start(List.of("dump", "--no-lock", id, file));
		}
		catch (IOException ex) {
			throw failure(ex);
		}
	}

	/**
	 * Forgets old backups. restic counts from the newest snapshot of each file, so only
	 * complete backups of the same subject displace a complete one. The last one that has
	 * passed a try stays, too, and so does each one that an hourly backup needs.
	 * @param before the snapshots of earlier runs, the oldest first
	 */
	public void tidy(List<StoredBackup> before) {
		setReplacedAside();
		// a copy that has run proves more than the checksums of a later backup
		Map<String, String> proven = new TreeMap<>();
		before.stream()
			.filter((one) -> !one.isReplaced()
					&& List.of(StoredBackup.WORKED, StoredBackup.VERIFIED).contains(one.tried()))
			.sorted(Comparator.comparing((one) -> one.tried().equals(StoredBackup.WORKED)))
			.forEachOrdered((one) -> proven.put(one.file(), "--keep-tag=" + one.mark()));
		List<String> kept = Stream
			.concat(proven.values().stream(), Expiry.bases(before).stream().map((one) -> "--keep-tag=" + one.mark()))
			.distinct()
			.toList();
		for (String result : List.of(StoredBackup.COMPLETE, StoredBackup.INCOMPLETE)) {
			runAlone(Stream.concat(
					Stream.of("forget", "--tag", StoredBackup.OURS + "," + result, "--group-by", "paths", "--keep-last",
							"1", "--keep-within", "7d", "--keep-weekly", String.valueOf(this.settings.weeks(before))),
					kept.stream())
				.toArray(String[]::new));
		}
		// the runs of those without a result have died
		forget(Stream.concat(before.stream().filter((one) -> !one.hasResult()),
				Expiry.ofHours(backups(), this.environment.clock().instant()).stream()));
		prune();
	}

	/** Frees the room of forgotten backups. restic writes before it deletes. */
	public void prune() {
		runAlone(Stream
			.concat(Stream.of("prune"), disks().roomForPrune().stream().map((size) -> "--max-repack-size=" + size))
			.toArray(String[]::new));
	}

	/**
	 * Takes the backups of replaced data out of restic's policy, where they would count.
	 */
	private void setReplacedAside() {
		RepositoryContents now = list();
		List<StoredBackup> replaced = now.backups().stream().filter(StoredBackup::isReplaced).toList();
		if (replaced.isEmpty()) {
			return;
		}
		List<StoredBackup> expired = Expiry.ofReplaced(replaced);
		forget(expired.stream());
		replaced.stream()
			.filter((one) -> !expired.contains(one) && !now.all().contains(one))
			.forEach((one) -> runAlone("tag", "--add", StoredBackup.REPLACED, "--remove",
					StoredBackup.COMPLETE + "," + StoredBackup.INCOMPLETE, one.id()));
		RepositoryContents after = list();
		if (!after.all().containsAll(after.backups())) {
			throw new CommandException(ExitStatus.FAILED,
					"restic has not tagged the backups of a replaced host: switch that host off, and check that " + this
							+ " has room");
		}
	}

	public void forget(Stream<StoredBackup> snapshots) {
		snapshots.map(StoredBackup::id)
			.gather(Gatherers.windowFixed(500))
			.forEach((ids) -> runAlone(Stream.concat(Stream.of("forget"), ids.stream()).toArray(String[]::new)));
	}

	/**
	 * Reads another part of the stored data each day. New backups share that data, so
	 * they would inherit its damage.
	 */
	public void check() {
		long day = LocalDate.ofInstant(this.environment.clock().instant(), ZoneOffset.UTC).toEpochDay();
		runAlone("check", "--with-cache", "--read-data-subset=" + (day % CHECKED_PARTS + 1) + "/" + CHECKED_PARTS);
	}

	public Disks disks() {
		return new Disks(this.settings, this.environment);
	}

	@Override
	public String toString() {
		return this.settings.toString();
	}

}
