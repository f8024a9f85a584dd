package com.deblox.dockermod.cli.backups.setup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.connection.ClusterServers;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.KnownServers;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.connection.ServerCommand;
import org.jspecify.annotations.Nullable;

/**
 * Lets the servers run the commands that need the repository, which a laptop cannot open.
 *
 * @param directory the value of {@code --directory}, if the user has given one
 */
public record BackupServers(Invocation command, @Nullable Path directory) {

	/**
	 * Whether a server must run a command that opens the repository.
	 * @param transfers whether it copies data between the repository and the cluster.
	 * This machine's own repository then also serves the cluster of {@code --context}
	 */
	public boolean areNeeded(boolean transfers) {
		boolean isGiven = this.command.environment().variable(NightlySettings.REPOSITORY) != null;
		return areNeeded(isGiven || Files.exists(file()), transfers);
	}

	/** Whether a change of the setup means the servers, and not this machine. */
	public boolean haveTheSetup() {
		return areNeeded(this.directory != null || Files.exists(file()), false);
	}

	private boolean areNeeded(boolean hasOwn, boolean servesContexts) {
		boolean hasContext = this.command.options.hasContextOption();
		if (hasOwn && (servesContexts || !hasContext)) {
			return false;
		}
		NodeAddress address = this.command.options.address(this.command.environment());
		if (!address.isSsh() && (hasContext || (!address.isLocal() && Files.notExists(folder())))) {
			throw new CommandException(ExitStatus.USAGE,
					"Only root on a server can open the repository of the backups, and a token cannot: use a context over ssh "
							+ "or --node ssh://USER@HOST, or run this command on a server, without --context");
		}
		return address.isSsh();
	}

	/**
	 * Runs a command on the server with the newest backups.
	 * @param arguments without the options that choose the node
	 * @param fills whether it makes backups, and so runs once for each repository
	 */
	public int run(List<String> arguments, boolean fills) {
		List<String> hosts = new NightlyClient(this.command::node).repositories().bestFirst();
		if (hosts.size() < 2 || KnownServers.loginsOf(this.command).size() < 2) {
			return runOnFirst(arguments);
		}
		if (!fills) {
			return runOn(hosts.getFirst(), arguments).orElseGet(() -> runOnFirst(arguments));
		}
		int worst = ExitStatus.SUCCESS;
		boolean hasFilledAny = false;
		for (String host : hosts) {
			OptionalInt status = runOn(host, arguments);
			if (status.isEmpty()) {
				this.command.err()
					.printNow("Error: The context reaches no backups on " + host + ": run this command there.");
			}
			worst = Math.max(worst, status.orElse(ExitStatus.FAILED));
			hasFilledAny |= status.equals(OptionalInt.of(ExitStatus.SUCCESS));
		}
		return (hasFilledAny && worst != ExitStatus.SUCCESS) ? ExitStatus.PARTIAL : worst;
	}

	private OptionalInt runOn(String host, List<String> arguments) {
		return new ClusterServers(this.command).living((silent) -> {
		}).filter((server) -> {
			try (NodeClient node = server.connect()) {
				return new NightlyClient(() -> node).host().equals(host);
			}
		}).findFirst().map((server) -> server.runIfExists(file(), arguments)).orElseGet(OptionalInt::empty);
	}

	/**
	 * Takes the first server that answers and has a repository, and never a second one.
	 */
	private int runOnFirst(List<String> arguments) {
		List<NodeAddress> silent = new ArrayList<>();
		return new ClusterServers(this.command).living(silent::add)
			.flatMapToInt((server) -> server.runIfExists(file(), arguments).stream())
			.boxed()
			.findFirst()
			.or(() -> runWithRecoveryFile(arguments))
			.orElseThrow(() -> new CommandException(ExitStatus.FAILED,
					"No server that this command reaches has a repository for backups"
							+ (silent.isEmpty() ? "" : " (no answer from " + join(silent) + ")")
							+ ": run 'dockermod backups setup REPOSITORY', with --password-file if the repository exists, "
							+ "or name another server with --node ssh://USER@HOST"));
	}

	/** A storage outlives the servers that were set up, and any other one can open it. */
	private Optional<Integer> runWithRecoveryFile(List<String> arguments) {
		RecoveryFile file = RecoveryFile.of(this.command);
		Map<String, String> variables = file.read();
		String location = variables.get(NightlySettings.REPOSITORY);
		if (location == null || NightlySettings.naming(location).localFolder().isPresent()) {
			return Optional.empty();
		}
		this.command.err().printNow("No server that answers is set up for backups, so this command uses " + file + ".");
		SetupServer server = SetupServer
			.logIn(new ServerCommand(this.command.node().address(), this.command.environment()));
		new StorageAccess(this.command).await(List.of(server), location);
		return Optional.of(server.runWith(variables, arguments));
	}

	/**
	 * Runs a command on each server that has a repository.
	 * @param withoutAny runs if there is none
	 */
	public int runOnEach(List<String> arguments, IntSupplier withoutAny) {
		List<NodeAddress> silent = new ArrayList<>();
		int status = new ClusterServers(this.command).living(silent::add)
			.flatMapToInt((server) -> server.runIfExists(file(), withDirectory(arguments)).stream())
			.max()
			.orElseGet(withoutAny);
		if (!silent.isEmpty()) {
			throw new CommandException(ExitStatus.PARTIAL,
					"There is no answer from " + join(silent) + ": if such a server comes back, repeat the command");
		}
		return status;
	}

	List<String> withDirectory(List<String> arguments) {
		return Stream
			.concat(arguments.stream(),
					Stream.ofNullable(this.directory).map((one) -> "--directory=" + ServerCommand.pathOf(one)))
			.toList();
	}

	public Path folder() {
		return (this.directory != null) ? this.directory : Path.of(NightlySettings.FOLDER);
	}

	public Path file() {
		return new NightlySettings(folder(), Map.of()).file();
	}

	static String join(List<?> servers) {
		return servers.stream().map(Object::toString).collect(Collectors.joining(" and "));
	}

}
