package com.deblox.dockermod.cli.backups;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.archives.BackupContents;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.cluster.ClusterBackup;
import com.deblox.dockermod.cli.backups.cluster.Fencing;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.RepositoryContents;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.backups.runs.BackupRun;
import com.deblox.dockermod.cli.backups.runs.HourlyRun;
import com.deblox.dockermod.cli.backups.runs.NightlyRun;
import com.deblox.dockermod.cli.backups.setup.BackupServers;
import com.deblox.dockermod.cli.backups.setup.BackupTimers;
import com.deblox.dockermod.cli.backups.setup.HostSetup;
import com.deblox.dockermod.cli.backups.setup.RecoveryFile;
import com.deblox.dockermod.cli.backups.setup.ServersSetup;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;

/**
 * {@code dockermod backups}: sets up, runs and lists the nightly backups.
 */
@Command(name = "backups", synopsisSubcommandLabel = "[COMMAND]",
		description = "Creates and restores backups, and saves all projects and the cluster in a restic repository each night. Without a command, it lists the backups there.",
		exitCodeList = { "0:success", "1:the command failed, and nothing was saved", "2:wrong usage",
				"3:no node answered", "4:some backups or trials have failed" },
		footer = { "",
				"Over ssh, a server runs the commands that open the repository. On a machine without a setup, RESTIC_REPOSITORY and RESTIC_PASSWORD name the repository. 'dockermod backups restore NAME --at TIME' restores one backup, and 'dockermod cluster restore' all of them." })
public final class BackupsCommand implements Callable<Integer> {

	public static final String REPOSITORY_HELP = "A repository of restic, such as sftp:backup@storage:/srv/restic or s3:s3.amazonaws.com/bucket";

	public static final String PASSWORD_HELP = "The file with the password of the repository (default: RESTIC_PASSWORD, else the one that this host has)";

	private static final List<String> COLUMNS = List.of("Kind", "Name", "Node", "Time", "Result", "Trial", "Size", "ID",
			"Run");

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Option(names = { "-p", "--project-name", "--project" }, paramLabel = "PROJECT",
			description = "List only the backups with this name")
	private @Nullable String name;

	@Mixin
	private ListOptions output = new ListOptions();

	@Option(names = "--directory", paramLabel = "FOLDER", scope = ScopeType.INHERIT,
			description = "The folder in which this host's node starts (default: /etc/dockermod)")
	private @Nullable Path directory;

	@Override
	public Integer call() {
		Listing listing = this.output.listing(false, "ID", COLUMNS);
		repository(settings()).backups()
			.stream()
			.filter((one) -> this.name == null || one.subject().isCalled(this.name))
			.forEach((one) -> listing.row(one.subject().kind(), one.subject().fullName(),
					one.host().replaceFirst("^$", Listing.NONE), one.shownTime(),
					one.isPartial() ? StoredBackup.PARTIAL : one.value("result"), trialOf(one),
					TextFormat.memory(one.size()), one.shortId(), one.isHourly() ? "hourly" : "nightly"));
		listing.print(this.parent.out());
		return ExitStatus.SUCCESS;
	}

	private static String trialOf(StoredBackup backup) {
		return backup.tried().isEmpty() ? Listing.NONE : backup.tried();
	}

	private BackupServers servers() {
		return new BackupServers(this.parent, this.directory);
	}

	private Path folder() {
		return servers().folder();
	}

	private Repository repository(NightlySettings settings) {
		return new Repository(settings, this.parent.environment(), this.parent.err());
	}

	private NightlySettings settings() {
		return NightlySettings.of(folder(), this.parent.environment()).withPassword(this.parent.environment());
	}

	@Command(
			description = "Lets this host, or over ssh two servers, back up the cluster each night. It creates the repository and prints its password, or opens an existing one. Repeat it to change an option, as with --try=false: the others stay.")
	int setup(
			@Parameters(arity = "0..1", paramLabel = "REPOSITORY",
					description = REPOSITORY_HELP + " (default: that of the last setup)") @Nullable String location,
			@Option(names = "--password-file", paramLabel = "FILE",
					description = PASSWORD_HELP) @Nullable Path passwordFile,
			@Option(names = "--hourly",
					description = "Also save all data that needs no stop each hour, and keep these backups for a day") @Nullable Boolean hourly,
			@Option(names = "--time", paramLabel = "HH:MM",
					description = "The time of the nightly backup, in the time zone of the host (default: 03:00)") @Nullable String time,
			@Mixin NightlyOptions options) {
		UnaryOperator<NightlySettings> change = (before) -> options
			.addTo(before.with(NightlySettings.HOURLY, (hourly != null) ? hourly : before.has(NightlySettings.HOURLY))
				.with(NightlySettings.TIME, time));
		if (servers().haveTheSetup()) {
			return new ServersSetup(servers(), location, change, RecoveryFile.of(this.parent)).run(passwordFile,
					options.dryRun);
		}
		DryRun.checkCreatable(folder());
		new HostSetup(this.parent).run(change.apply(NightlySettings.at(
				(location != null) ? location : NightlySettings.of(folder(), this.parent.environment()).location(),
				passwordFile, folder(), this.parent.environment())), options.dryRun);
		return ExitStatus.SUCCESS;
	}

	@Command(
			description = "Saves each project and the cluster now, and removes old backups. It goes on after a failure. Its options override those of the setup.")
	int run(@Mixin NightlyOptions options, @Option(names = "--unless-done",
			description = "Skip what another run, as on a second host, has saved within the last 30 minutes, or 5 with --hourly") boolean unlessDone,
			@Option(names = "--hourly",
					description = "Make an hourly backup: stop no container, and skip the trials and the removal of old backups") boolean hourly,
			@Option(names = "--reclaim",
					description = "First take the repository back from a cluster that was restored from it as an exercise, and has made backups") boolean reclaim) {
		if (hourly && (Boolean.TRUE.equals(options.tries) || options.weeks != null)) {
			throw new CommandException(ExitStatus.USAGE,
					"An hourly backup has no trial, and removes nothing: leave out --try and --keep-weeks");
		}
		NightlyClient client = new NightlyClient(this.parent::node);
		NightlySettings settings = options.addTo(settings());
		BackupOutput output = new BackupOutput(this.parent.out(), this.parent.err());
		if (reclaim && !options.dryRun) {
			reclaim(client, repository(settings));
		}
		Supplier<BackupRun> runs = () -> {
			BackupRun run = hourly ? new HourlyRun(client, settings, this.parent.environment(), output)
					: new NightlyRun(client, settings, this.parent.environment(), output);
			// the timers have this option
			if (unlessDone && !this.parent.environment().terminal()) {
				run.repository.outlastOutages();
			}
			return run;
		};
		return options.dryRun ? runs.get().preview() : BackupRun.run(runs, unlessDone && !reclaim);
	}

	private void reclaim(NightlyClient client, Repository repository) {
		RepositoryContents contents = repository.list();
		repository.checkBelongsTo(client.clusterId(), contents.all());
		say(new Fencing(client, repository, contents).reclaim()
				? "The backups of this cluster count again, and further ones of the other cluster do not."
				: "No other cluster has taken over " + repository + ".");
	}

	@Command(
			description = "Stops the nightly and hourly backups of this host, or over ssh of all servers. The cluster then wants none, also if it never had a setup, so data without a backup is no problem until a host runs one again. The repository and its settings stay.")
	int disable(@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		NightlyClient client = new NightlyClient(this.parent::node);
		if (servers().haveTheSetup()) {
			return servers().runOnEach(List.of("backups", "disable", "--dry-run=" + dryRun), () -> {
				if (!dryRun) {
					client.expect(false);
				}
				return say("No server that this command reaches makes backups, and the cluster "
						+ (dryRun ? "would expect" : "expects") + " none.");
			});
		}
		boolean isKnown = !client.clusterId().isEmpty();
		if (dryRun) {
			return say("This host would make no nightly backup, and the cluster would expect none.");
		}
		boolean hadTimer = new BackupTimers(this.parent.environment()).disable(folder());
		if (isKnown) {
			client.reportDisabled();
		}
		client.expect(false);
		return say("The cluster expects no nightly backup"
				+ (hadTimer ? ", and this host makes none." : isKnown ? ". Remove it from cron." : "."));
	}

	@Command(
			description = "Tells the repository which data of lost hosts the cluster has replaced, so that their later backups do not count. Each restore and each run does this by itself.")
	int fence(@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		NightlyClient client = new NightlyClient(this.parent::node);
		Repository repository = repository(settings());
		RepositoryContents contents = repository.list();
		repository.checkBelongsTo(client.clusterId(), contents.all());
		if (!dryRun) {
			new Fencing(client, repository, contents).addForLosses();
		}
		return say(repository + (dryRun ? " would know" : " knows") + " which data of lost hosts is replaced.");
	}

	@Command(description = "Writes the value that a secret had in a project's backup to standard output.")
	int secret(@Parameters(paramLabel = "PROJECT", description = "The project, as the list names it") String project,
			@Parameters(paramLabel = "NAME", description = "The secret") String secret,
			@Option(names = "--at", paramLabel = "TIME", defaultValue = "latest",
					description = "The backup, as for 'dockermod backups restore' (default: latest)") String at) {
		Repository repository = repository(settings());
		List<StoredBackup> all = repository.backups();
		StoredBackup backup = RestoreSource.choose(all, project, at, this.parent.environment().clock());
		// a run saves the cluster after its archives
		byte[] value = all.stream()
			.filter((one) -> one.subject().equals(StoredBackup.CLUSTER) && one.time().isAfter(backup.time())
					&& one.isReplaced() == backup.isReplaced())
			.findFirst()
			.flatMap((one) -> ClusterBackup.read(repository, one)
				.findSecret(secret, new BackupContents(backup).secretVersions()))
			.orElseThrow(() -> new CommandException(ExitStatus.FAILED,
					"The repository has no secret " + secret + " for the backup of " + project + " from "
							+ backup.shownTime() + ": check the name, or choose another backup with --at"));
		return this.parent.printValue(value);
	}

	@Command(
			description = "Compares an archive with its checksums. This needs no cluster. The exit status is 4 if the backup was incomplete.")
	int verify(@Parameters(paramLabel = "FILE", description = "The archive, or - for standard input") Path file) {
		return new BackupCommand(this.parent).verifyArchive(file);
	}

	private int say(String line) {
		this.parent.out().printNow(line);
		return ExitStatus.SUCCESS;
	}

	/** The options that a setup stores for each run. */
	static final class NightlyOptions {

		@Option(names = "--try",
				description = "Give each project's backup a trial: start it as an isolated copy, and remove that copy again")
		private @Nullable Boolean tries;

		@Option(names = "--live",
				description = "Stop no container. The copy of a database without a backup label can be unusable")
		private @Nullable Boolean live;

		@Option(names = "--keep-weeks", paramLabel = "NUMBER",
				description = "The weekly backups to keep, beside all of the last 7 days (default: as before on this host, else the most that a run has kept in the repository, and at least 8)")
		private @Nullable Integer weeks;

		@Option(names = "--dry-run", description = DryRun.HELP)
		private boolean dryRun;

		NightlySettings addTo(NightlySettings settings) {
			NightlySettings added = settings
				.with(NightlySettings.TRY, (this.tries != null) ? this.tries : settings.has(NightlySettings.TRY))
				.with(NightlySettings.LIVE, (this.live != null) ? this.live : settings.has(NightlySettings.LIVE));
			return added.with(NightlySettings.WEEKS, this.weeks).checked();
		}

	}

}
