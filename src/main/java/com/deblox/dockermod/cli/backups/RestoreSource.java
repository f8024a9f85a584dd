package com.deblox.dockermod.cli.backups;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.archives.BackupInput;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.cluster.Fencing;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.RepositoryContents;
import com.deblox.dockermod.cli.backups.repository.Storage;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.backups.setup.BackupServers;
import com.deblox.dockermod.cli.connection.Invocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Gives {@code dockermod backups restore} its archive: a file, or a nightly backup.
 */
final class RestoreSource {

	@Option(names = "--at", paramLabel = "TIME",
			description = "FILE is a name that 'dockermod backups' lists. Take its last complete or partial backup up to this time: latest, 2026-01-31T03:00:00Z, or 2d for two days ago. An id takes exactly that backup")
	private @Nullable String at;

	private @Nullable StoredBackup chosen;

	private Runnable fence = () -> {
	};

	<T> T read(Path file, Invocation command, BackupInput.Reader<T> reader) {
		String at = this.at;
		CliEnvironment environment = command.environment();
		if (at == null) {
			this.fence = () -> fenceAfterFile(command);
			return BackupInput.read(file, environment, reader);
		}
		NightlySettings settings = NightlySettings.of(Path.of(NightlySettings.FOLDER), environment)
			.withPassword(environment);
		Repository repository = new Repository(settings, environment, command.err());
		if (this.chosen == null) {
			RepositoryContents snapshots = repository.list();
			this.fence = () -> Fencing.afterRestore(new NightlyClient(command::node), repository, snapshots,
					new BackupOutput(command.out(), command.err()));
			List<StoredBackup> all = snapshots.finished();
			this.chosen = choose(all, file.toString(), at, environment.clock());
			this.chosen.describeNewer(all, at, environment.clock())
				.ifPresent((newer) -> command.err().printNow("Warning: " + newer));
			if (StoredBackup.isLatest(at) && new Storage(settings).isOnOwnDisk()) {
				new NightlyClient(command::node).repositories()
					.describeNewer(this.chosen.subject(), this.chosen.time())
					.ifPresent((newer) -> command.err().printNow("Warning: " + newer));
			}
			command.out()
				.printNow("Reading the backup of " + this.chosen.subject().fullName() + " from "
						+ this.chosen.shownTime() + ".");
		}
		return BackupInput.read(repository.open(this.chosen), reader);
	}

	/** A file needs no repository, so this opens one only after the loss of a host. */
	private static void fenceAfterFile(Invocation command) {
		NightlyClient client = new NightlyClient(command::node);
		BackupOutput output = new BackupOutput(command.out(), command.err());
		try {
			if (!client.hasReplacedData()) {
				return;
			}
			BackupServers servers = new BackupServers(command, null);
			if (!servers.areNeeded(true)) {
				CliEnvironment environment = command.environment();
				Repository repository = new Repository(
						NightlySettings.of(servers.folder(), environment).withPassword(environment), environment,
						command.err());
				Fencing.afterRestore(client, repository, repository.list(), output);
			}
			else if (servers.run(List.of("backups", "fence"), true) != ExitStatus.SUCCESS) {
				throw new CommandException(ExitStatus.FAILED, "A server has failed to write to it");
			}
		}
		catch (CommandException ex) {
			Fencing.warnOfMissing("the repository", ex, output);
		}
	}

	static StoredBackup choose(List<StoredBackup> all, String name, String at, Clock clock) {
		List<StoredBackup> named = all.stream()
			.filter((one) -> one.subject().isCalled(name) && !one.subject().equals(StoredBackup.CLUSTER))
			.toList();
		List<StoredBackup> found = named.stream()
			.collect(Collectors.groupingBy(StoredBackup::subject))
			.values()
			.stream()
			// whoever restores a running project wants deleted files back
			.map((backups) -> backups.stream().filter((one) -> StoredBackup.isId(at) || !one.isEmptied()).toList())
			.flatMap((backups) -> StoredBackup.choose(backups, at, clock).stream())
			.toList();
		if (found.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "The repository has no complete backup of " + name
					+ " for --at " + at + ": 'dockermod backups' lists the names, times and ids");
		}
		// a time without a backup must not choose the project of another owner
		if (found.size() > 1
				|| (!StoredBackup.isId(at) && named.stream().map(StoredBackup::subject).distinct().count() > 1)) {
			throw new CommandException(ExitStatus.FAILED,
					"Several backups have the name " + name + ": choose "
							+ found.stream()
								.map((one) -> "--at " + one.shortId() + " for the " + one.subject().kind() + " "
										+ one.subject().fullName())
								.sorted()
								.collect(Collectors.joining(", or "))
							+ ". 'dockermod backups' lists the others");
		}
		return found.getFirst();
	}

	/** Tells the repository if the restore has replaced the data of a lost host. */
	void restored() {
		this.fence.run();
	}

	/** Tells the cluster that a whole project runs from a nightly backup. */
	void worked(Invocation command) {
		try {
			if (this.chosen != null) {
				new NightlyClient(command::node).reportRestore(this.chosen.subject(), true, "", "");
			}
		}
		catch (CommandException ex) {
			command.err()
				.printNow("Warning: The restore has worked, but the list of projects does not show it. "
						+ ex.getMessage());
		}
	}

}
