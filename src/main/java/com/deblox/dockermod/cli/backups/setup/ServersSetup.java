package com.deblox.dockermod.cli.backups.setup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.cluster.ClusterObjects;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.connection.ClusterServers;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.NodeClient;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the backups from a laptop: on each server that has them, and on further ones
 * until the loss of one does no harm. The first server's password and options count for
 * all.
 *
 * @param named {@code null} keeps the repository and the credentials that the servers
 * have
 * @param change applies the options of the command
 * @param file where this machine keeps what opens the repository
 */
public record ServersSetup(BackupServers servers, @Nullable String named, UnaryOperator<NightlySettings> change,
		RecoveryFile file) {

	public static final int ENOUGH = 2;

	private static final Map<String, String> OPTIONS = new TreeMap<>(
			Map.of(NightlySettings.TRY, "--try", NightlySettings.LIVE, "--live", NightlySettings.WEEKS, "--keep-weeks",
					NightlySettings.HOURLY, "--hourly", NightlySettings.TIME, "--time"));

	public int run(@Nullable Path passwordFile, boolean dryRun) {
		// a wrong option needs no login
		settings(Map.of());
		if (this.named != null) {
			checkLocation(this.named);
		}
		List<SetupServer> chosen = run(logIn(), passwordFile, dryRun);
		if (chosen.size() < Math.min(ENOUGH, new ClusterObjects(command().node()).usableHosts().size())) {
			throw new CommandException(ExitStatus.PARTIAL, "This command reaches only " + chosen.getFirst()
					+ ", whose loss would end the backups: add a server to the context with 'dockermod --node ssh://USER@HOST context NAME', and repeat the setup in that context");
		}
		return ExitStatus.SUCCESS;
	}

	public static void checkLocation(String location) {
		if (NightlySettings.naming(location).localFolder().isPresent() && !location.matches("(local:)?/.*")) {
			throw new CommandException(ExitStatus.USAGE, "The folder " + location
					+ " would lie on the servers: write its whole path, as in /var/lib/dockermod-backups");
		}
	}

	/**
	 * Sets up these servers for an installation. Its output can end in the log of a CI
	 * job, so a new password is made here, and no server prints it.
	 */
	public void runOn(List<SetupServer> servers) {
		Map<SetupServer, Map<String, String>> known = new LinkedHashMap<>();
		servers.forEach((server) -> known.put(server, server.readSettings(this.servers.file())));
		String location = this.named;
		if (location != null && known.values().stream().allMatch(Map::isEmpty) && this.file.readFor(location).isEmpty()
				&& !NightlySettings.toSend(location, null, command().environment())
					.containsKey(NightlySettings.PASSWORD)) {
			this.file.write(Map.of(NightlySettings.REPOSITORY, location, NightlySettings.PASSWORD,
					UUID.randomUUID().toString()));
		}
		run(known, null, false);
	}

	/** Returns the servers that it has chosen. */
	private List<SetupServer> run(Map<SetupServer, Map<String, String>> known, @Nullable Path passwordFile,
			boolean dryRun) {
		String location = (this.named != null) ? this.named : findLocation(known);
		Map<String, String> given = new TreeMap<>();
		if (known.values().stream().allMatch(Map::isEmpty)) {
			given.putAll(this.file.readFor(location));
			given.remove(NightlySettings.REPOSITORY);
		}
		Map<String, String> ofShell = NightlySettings.toSend(location, passwordFile, command().environment());
		if (this.named == null) {
			ofShell.keySet().removeIf((name) -> passwordFile == null || !name.equals(NightlySettings.PASSWORD));
		}
		given.putAll(ofShell);
		return run(location, given, known, dryRun);
	}

	private String findLocation(Map<SetupServer, Map<String, String>> known) {
		String kept = known.values().stream().allMatch(Map::isEmpty) ? this.file.read().get(NightlySettings.REPOSITORY)
				: null;
		if (kept != null) {
			return kept;
		}
		List<String> locations = known.values()
			.stream()
			.flatMap((one) -> Stream.ofNullable(one.get(NightlySettings.REPOSITORY)))
			.distinct()
			.toList();

		if (locations.size() != 1) {
			throw new CommandException(ExitStatus.USAGE,
					(locations.isEmpty() ? "No server that this command reaches has a repository"
							: "The servers have different repositories")
							+ ": name one, as in 'dockermod backups setup /var/lib/dockermod-backups'");
		}
		return locations.getFirst();
	}

	private List<SetupServer> run(String location, Map<String, String> given,
			Map<SetupServer, Map<String, String>> known, boolean dryRun) {
		NightlySettings wanted = settingsAt(location);
		List<SetupServer> chosen = choose(location, known);
		List<String> arguments = arguments(location, settings(known.getOrDefault(chosen.getFirst(), Map.of())));
		if (!given.isEmpty()) {
			output().say("The servers " + (dryRun ? "would store " : "store ") + String.join(", ", given.keySet())
					+ " from this machine.");
		}
		if (command().environment().variable("RESTIC_CACERT") != null) {
			output().warning(
					"The servers do not get RESTIC_CACERT, which names a file of this machine: on each server, copy that certificate to /usr/local/share/ca-certificates/storage.crt, and run 'update-ca-certificates'.");
		}
		for (SetupServer server : chosen) {
			SetupServer.Result preview = server.run(Stream.concat(arguments.stream(), Stream.of("--dry-run")).toList(),
					given);
			if (!preview.succeeded()) {
				throw new CommandException(ExitStatus.FAILED, preview.text() + "\nNothing has changed.");
			}
			if (dryRun) {
				output().say(preview.text());
			}
		}
		if (!dryRun) {
			new StorageAccess(command()).await(chosen, location);
			setUp(chosen, arguments, given);
			if (wanted.localFolder().isPresent() && chosen.size() > 1) {
				output().say(
						"Unless they share that folder, each has a repository of its own, and 'dockermod backups run' in this context fills them all.");
			}
		}
		return chosen;
	}

	/** Returns the settings of each host, which can have several logins. */
	private Map<SetupServer, Map<String, String>> logIn() {
		Map<SetupServer, Map<String, String>> known = new LinkedHashMap<>();
		Set<String> hosts = new HashSet<>();
		new ClusterServers(command())
			.living((silent) -> output().warning(silent + " does not answer. If it comes back, repeat the setup."))
			.forEachOrdered((one) -> {
				try (NodeClient node = one.connect()) {
					if (hosts.add(new NightlyClient(() -> node).host())) {
						SetupServer server = SetupServer.logIn(one);
						known.put(server, server.readSettings(this.servers.file()));
					}
				}
			});
		return known;
	}

	/** A server that has this repository comes first, because it knows the password. */
	private List<SetupServer> choose(String location, Map<SetupServer, Map<String, String>> known) {
		return known.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue(Comparator
				.comparing((Map<String, String> one) -> !location.equals(one.get(NightlySettings.REPOSITORY)))
				.thenComparing(Map::isEmpty)))
			.limit(Math.max(ENOUGH, known.values().stream().filter((one) -> !one.isEmpty()).count()))
			.map(Map.Entry::getKey)
			.toList();
	}

	private List<String> arguments(String location, NightlySettings settings) {
		List<String> words = new ArrayList<>(List.of("backups", "setup", location));
		OPTIONS.forEach((name, option) -> Optional.ofNullable(settings.variables().get(name))
			.ifPresent((value) -> words.add(option + "=" + value)));
		return this.servers.withDirectory(words);
	}

	private void setUp(List<SetupServer> chosen, List<String> arguments, Map<String, String> given) {
		Map<String, String> variables = given;
		for (int done = 0; done < chosen.size(); done++) {
			SetupServer server = chosen.get(done);
			SetupServer.Result result = server.run(arguments, variables);
			if (!result.succeeded()) {
				throw new CommandException((done == 0) ? ExitStatus.FAILED : ExitStatus.PARTIAL,
						result.text() + "\nThe setup is missing on "
								+ BackupServers.join(chosen.subList(done, chosen.size()))
								+ ": fix the error, and repeat the command");
			}
			output().say(result.text());
			if (done == 0) {
				variables = server.readSettings(this.servers.file());
				this.file.write(variables);
			}
		}
		if (variables.containsKey(NightlySettings.PASSWORD)) {
			output().say(this.file.describe());
		}
		output().say("The backups are set up on " + BackupServers.join(chosen) + ".");
	}

	private NightlySettings settingsAt(String location) {
		return settings(Map.of(NightlySettings.REPOSITORY, location));
	}

	private NightlySettings settings(Map<String, String> variables) {
		return this.change.apply(new NightlySettings(this.servers.folder(), variables));
	}

	private Invocation command() {
		return this.servers.command();
	}

	private BackupOutput output() {
		return new BackupOutput(command().out(), command().err());
	}

}
