package com.deblox.dockermod.cli.backups.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.PrivateFiles;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.output.TextFormat;
import com.deblox.dockermod.server.security.SecretFile;

/**
 * The laptop's copy of what opens the repository: its address, its password, and the
 * credentials of its storage. It lies outside docker's folder of the context, because
 * people remove the context of a lost cluster.
 */
public record RecoveryFile(Path path) {

	/** {@code name} is that of the context, or without one of the server. */
	public static RecoveryFile of(String name, CliEnvironment environment) {
		return new RecoveryFile(new LoginContext(environment).dockerConfig()
			.resolve("dockermod-backups")
			.resolve(name.replaceAll("[^\\w.+-]", "_") + ".env"));
	}

	/** Returns the file of the cluster that a command means. */
	public static RecoveryFile of(Invocation command) {
		return of(command.options.clusterName(command.environment()), command.environment());
	}

	/** Returns no variables if there is no such file. */
	public Map<String, String> read() {
		try {
			return NightlySettings.parse(toString(),
					Files.notExists(this.path) ? List.of() : SecretFile.lines(this.path));
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED,
					"This command needs " + this + ", " + ex.getMessage() + ": let this user read it", ex);
		}
	}

	/** Returns its variables if they open this repository. */
	Map<String, String> readFor(String location) {
		Map<String, String> variables = read();
		return location.equals(variables.get(NightlySettings.REPOSITORY)) ? variables : Map.of();
	}

	/**
	 * Stores the settings of a server. A former file gets a number if it has another
	 * address or password, because older backups may need it.
	 * @return whether the file has changed
	 */
	public boolean write(Map<String, String> settings) {
		Map<String, String> variables = NightlySettings.portable(settings);
		Map<String, String> former = read();
		// a server can get the password from a program of its own
		if (former.equals(variables) || !variables.containsKey(NightlySettings.PASSWORD)) {
			return false;
		}
		try {
			PrivateFiles.createFolders(this.path.resolveSibling(""));
			if (!former.isEmpty() && Stream.of(NightlySettings.REPOSITORY, NightlySettings.PASSWORD)
				.anyMatch((name) -> !Objects.equals(former.get(name), variables.get(name)))) {
				PrivateFiles.replace(Stream.iterate(1, (number) -> number + 1)
					.map((number) -> Path.of(this + "." + number))
					.filter((file) -> !Files.exists(file))
					.findFirst()
					.orElseThrow(), NightlySettings.format(former));
			}
			PrivateFiles.replace(this.path,
					"# This opens the backups of a DockerMod cluster, and so gives root access to its hosts.\n"
							+ NightlySettings.format(variables));
			return true;
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, "The password of the backups cannot be written to " + this
					+ " (" + TextFormat.reason(ex) + "): let this user write there, and repeat the command", ex);
		}
	}

	/** Tells the user where the file is. */
	public String describe() {
		return "The address and the password of the backups are in " + this
				+ ". A recovery reads that file, so keep a copy in your password manager.";
	}

	@Override
	public String toString() {
		return this.path.toString();
	}

}
