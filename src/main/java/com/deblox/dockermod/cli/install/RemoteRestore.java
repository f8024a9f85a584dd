package com.deblox.dockermod.cli.install;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.setup.RecoveryFile;
import com.deblox.dockermod.cli.backups.setup.ServersSetup;
import com.deblox.dockermod.cli.backups.setup.SetupServer;
import com.deblox.dockermod.cli.backups.setup.StorageAccess;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.ServerCommand;
import org.jspecify.annotations.Nullable;

/**
 * {@code dockermod cluster restore} on a laptop. The first server restores, and this
 * machine adds the others, so the servers need no login to each other.
 *
 * @param first the server that opens the repository
 */
public record RemoteRestore(Invocation command, Server first, List<Server> others) {

	/**
	 * Reads what opens the repository.
	 * @param named the repository, if it is not that of the context's file
	 */
	public static Map<String, String> settings(Invocation command, @Nullable String named,
			@Nullable Path passwordFile) {
		RecoveryFile file = RecoveryFile.of(command);
		Map<String, String> variables = new TreeMap<>(file.read());
		String location = (named != null) ? named : variables.get(NightlySettings.REPOSITORY);
		if (location == null) {
			throw new CommandException(ExitStatus.USAGE, "There is no " + file
					+ ": name the context of the lost cluster with --context, as the other files of that folder are called, or name its repository");
		}
		ServersSetup.checkLocation(location);
		variables.put(NightlySettings.REPOSITORY, location);
		// this shell's credentials can be those of another storage
		if (named != null || passwordFile != null) {
			variables.putAll(NightlySettings.toSend(location, passwordFile, command.environment()));
		}
		return variables;
	}

	/**
	 * Returns the exit status.
	 * @param options those that the first server needs, without {@code --on}
	 * @param placements the options {@code --on}, which can name the other servers
	 */
	public int run(Map<String, String> settings, List<String> options, List<String> placements)
			throws InterruptedException {
		String location = Objects.requireNonNull(settings.get(NightlySettings.REPOSITORY));
		SetupServer server = SetupServer.of(this.first.shell(), this.command.environment());
		checkFolder(location);
		new StorageAccess(this.command).await(List.of(server), location);
		List<String> words = Stream.concat(Stream.of("cluster", "restore", location), options.stream()).toList();
		if (!this.others.isEmpty() && options.contains("--dry-run")) {
			this.others.forEach(Server::nodeNames);
			say("This plan is that of " + this.first
					+ " alone. The other servers would join it, and take their share.");
			return server.runWith(settings, words);
		}
		if (!this.others.isEmpty()) {
			int status = server.runWith(settings,
					Stream.concat(words.stream(), Stream.of("--no-projects").filter((one) -> !options.contains(one)))
						.toList());
			if (status != ExitStatus.SUCCESS) {
				return status;
			}
			addOthers();
			if (options.contains("--no-projects")) {
				return status;
			}
			say("All servers have joined, so this command goes on with the projects.");
		}
		int status = server.runWith(settings, Stream.concat(words.stream(), placements.stream()).toList());
		if (status == ExitStatus.SUCCESS && !options.contains("--dry-run")) {
			say("Your context is as it was. Unless this is an exercise, point it at the new servers, and let them make backups:");
			String context = this.command.options.clusterName(this.command.environment());
			say("  dockermod --node " + this.first.destination().address() + " context " + context);
			say("  dockermod cluster install " + this.first
					+ this.others.stream().map((one) -> " " + one).collect(Collectors.joining()));
			say("  dockermod --context " + context + " backups setup --try --hourly");
		}
		return status;
	}

	private void checkFolder(String location) {
		NightlySettings.naming(location).localFolder().map(ServerCommand::pathOf).ifPresent((folder) -> {
			if (this.first.run("look for " + folder, List.of("sh", "-c", "[ ! -e \"$0/config\" ] || echo yes", folder))
				.isEmpty()) {
				throw new CommandException(ExitStatus.FAILED, this.first + " has no backups in " + folder
						+ ": copy that folder there from a server that has made them, or from its disk");
			}
		});
	}

	private void addOthers() throws InterruptedException {
		String invitation = this.first.run("invite the others", List.of("dockermod", "cluster", "invite"));
		boolean tlsOnly = !this.first.run("read its settings", List.of("tls_only")).isEmpty();
		for (Server other : this.others) {
			say("Adding " + other + " …");
			other.joinRestored(invitation, tlsOnly, read("limits.yaml") + "\n", read("secret").lines().toList(),
					read("token").lines().toList());
		}
		this.first.await(Server.PATIENCE,
				() -> (this.first.nodes().stream().filter(ListedNode::isUp).count() > this.others.size())
						? Optional.empty() : Optional.of("not all nodes are up"));
	}

	private String read(String file) {
		return this.first.run("read " + file, List.of("cat", "/etc/dockermod/" + file));
	}

	private void say(String line) {
		this.command.out().printNow(line);
	}

}
