package com.deblox.dockermod.cli.backups.setup;

import java.nio.file.Files;
import java.util.Objects;
import java.util.UUID;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.cluster.Fencing;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.RepositoryContents;
import com.deblox.dockermod.cli.backups.repository.Storage;
import com.deblox.dockermod.cli.connection.Invocation;

/** Sets up the backups of this host: the repository, the settings and the timers. */
public record HostSetup(Invocation parent) {

	public void run(NightlySettings given, boolean dryRun) {
		NightlyClient client = new NightlyClient(this.parent::node);
		String cluster = client.clusterId();
		repository(given).checkVersion();
		boolean hourly = given.has(NightlySettings.HOURLY);
		String time = given.variables().get(NightlySettings.TIME);
		String hours = hourly ? "each hour, and " : "";
		if (dryRun) {
			say("This host would back up the cluster to " + given + " " + hours + "each night"
					+ ((time != null) ? " at " + time : "") + ", with the settings in " + given.file() + ".");
			return;
		}
		NightlySettings settings = create(given);
		Repository repository = repository(settings);
		RepositoryContents contents = repository.list();
		repository.checkBelongsTo(cluster, contents.backups());
		checkUnattended(settings);
		settings.findFormer()
			.ifPresent((former) -> this.parent.err()
				.printNow("Warning: the backups in " + former + " stay there, but restores and recoveries now open "
						+ settings + ": run 'dockermod backups run' now, and keep the old password."));
		settings.write();
		client.expect(true);
		BackupOutput output = new BackupOutput(this.parent.out(), this.parent.err());
		if (new Fencing(client, repository, contents).replacesFormerCluster()) {
			output.warning(
					"After the first backup of this restored cluster, new backups of the former one no longer count. If this is only an exercise, run 'dockermod backups disable' now.");
		}
		if (settings.location().startsWith("s3:") && settings.variables().containsKey(NightlySettings.SESSION_TOKEN)) {
			output.warning("The key comes with " + NightlySettings.SESSION_TOKEN
					+ ", so it is temporary, and the backups fail once it expires: unset that variable, export a permanent key, and repeat the setup.");
		}
		if (new Storage(settings).isOnOwnDisk()) {
			output.warning(settings
					+ " is lost with this host, so only the backups of a second host, or a repository elsewhere, protect this host's data.");
		}
		if (settings.has(NightlySettings.LIVE)) {
			say("Containers keep running, so give each database its backup label.");
		}
		else {
			new NightlyStops(client, output).print(hourly);
		}
		boolean hasTimers = new BackupTimers(this.parent.environment()).enable(settings.folder(), time, hourly);
		client.reportSetup(new Storage(settings), hourly);
		say(hasTimers
				? "This host backs up the cluster " + hours + "each night at "
						+ Objects.requireNonNullElse(time, BackupTimers.DEFAULT_TIME)
						+ ". To make the first backup now, run 'dockermod backups run'."
				: "This host has no timer of the package, so let cron run 'dockermod backups run --unless-done' each night"
						+ (hourly ? ", and the same with --hourly each hour." : "."));
	}

	private void checkUnattended(NightlySettings settings) {
		try {
			repository(settings).unattended().run("cat", "config", "--no-lock", "--no-cache");
		}
		catch (CommandException ex) {
			// the next attempt needs the new password, but an earlier setup must stay
			if (Files.notExists(settings.file())) {
				settings.write();
			}
			throw new CommandException(ExitStatus.FAILED, "The nightly backup could not open " + settings
					+ ", because it has no terminal, no SSH agent, and only the variables in " + settings.file()
					+ ": give this user an SSH key without a passphrase, or add the missing variable to that file, and repeat the setup.\n"
					+ ex.getMessage(), ex);
		}
	}

	/** Creates the repository unless it exists, and returns the settings that open it. */
	private NightlySettings create(NightlySettings given) {
		NightlySettings settings = given.hasPassword() ? given
				: given.with(NightlySettings.PASSWORD, UUID.randomUUID());
		try {
			repository(settings).run("init");
		}
		catch (CommandException notCreated) {
			// older versions of restic have one exit status for all failures
			if (!given.hasPassword() && this.parent.environment().terminal()) {
				say("No new repository was created. " + notCreated.getMessage());
			}
			try {
				NightlySettings existing = given.withPassword(this.parent.environment());
				repository(existing).run("cat", "config", "--no-lock");
				return existing;
			}
			catch (CommandException notOpened) {
				throw new CommandException(ExitStatus.FAILED, "The repository cannot be created. "
						+ notCreated.getMessage() + "\nNor can an existing one be opened. " + notOpened.getMessage(),
						notOpened);
			}
		}
		say("Created the repository " + settings
				+ ". Keep its address and its password outside the cluster: nobody can restore without them.");
		say(given.hasPassword() ? "Its password is the one that this host was given, now or in an earlier setup. "
				+ settings.file() + " has it." : "Password: " + settings.variables().get(NightlySettings.PASSWORD));
		return settings;
	}

	private Repository repository(NightlySettings settings) {
		return new Repository(settings, this.parent.environment(), this.parent.err());
	}

	private void say(String line) {
		this.parent.out().printNow(line);
	}

}
