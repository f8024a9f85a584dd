package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CliEnvironment;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

/**
 * Lets all calls of {@code ssh} of one command share one login for each server. Firewalls
 * such as ufw limit the logins, and a key can ask for a touch at each. The shared
 * connections end with the process. Thread-safe.
 */
public final class SshSharing implements AutoCloseable {

	/** The temporary folder of macOS is too long for the path of a socket. */
	private static final SshSharing OF_PROCESS = new SshSharing(Path.of("/tmp"));

	private static final Duration TIME = Duration.ofSeconds(10);

	/**
	 * ssh refuses a second command beside one of the user's configuration, such as tmux.
	 */
	private static final String NO_COMMAND = "-oRemoteCommand=none";

	private final Path parent;

	/** The options for each call of ssh, which is its program and its destination. */
	private final Map<List<String>, List<String>> known = new HashMap<>();

	private @Nullable Path folder;

	private boolean isClosed;

	SshSharing(Path parent) {
		this.parent = parent;
	}

	/**
	 * Returns the call of ssh, to which the caller adds the remote command.
	 * @param destination the arguments of ssh up to the host
	 */
	public static List<String> command(Path ssh, List<String> destination) {
		return Stream
			.of(List.of(ssh.toString(), "-T", "-o", "ConnectTimeout=20", "-o", "ServerAliveInterval=15", NO_COMMAND),
					OF_PROCESS.optionsFor(ssh, destination), destination)
			.flatMap(List::stream)
			.toList();
	}

	/**
	 * Makes the next call log in anew, also if the user's configuration shares the
	 * connection. Open sessions go on.
	 */
	public static void endLogin(Path ssh, List<String> destination) {
		run(command(ssh, destination), "-Ostop");
	}

	/**
	 * Shares the connection with the docker command. That takes no options for ssh, so it
	 * finds a script first in its {@code PATH}, which adds them.
	 * @param folder a private folder that exists while the command runs
	 */
	public static void passOn(NodeAddress address, CliEnvironment environment, Path folder,
			Map<String, String> variables) throws IOException {
		Path ssh = address.isSsh() ? environment.program("ssh") : null;
		List<String> options = (ssh != null) ? OF_PROCESS.optionsFor(ssh, SshConnection.destination(address.uri()))
				: List.of();
		if (ssh != null && !options.isEmpty()) {
			Path script = Files.createDirectory(folder.resolve("bin")).resolve("ssh");
			Files.writeString(script,
					"#!/bin/sh\nexec \"$DOCKERMOD_SSH\" " + NO_COMMAND + " " + String.join(" ", options) + " \"$@\"\n");
			Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
			variables.put("DOCKERMOD_SSH", ssh.toAbsolutePath().toString());
			variables.put("PATH", script.getParent() + ":" + environment.variable("PATH"));
		}
	}

	/**
	 * Returns no options if this ssh cannot share a connection, or the user's
	 * configuration already does.
	 */
	synchronized List<String> optionsFor(Path ssh, List<String> destination) {
		return (this.isClosed || CliEnvironment.IS_WINDOWS) ? List.of() : this.known
			.computeIfAbsent(Stream.concat(Stream.of(ssh.toString()), destination.stream()).toList(), this::choose);
	}

	private List<String> choose(List<String> call) {
		try {
			// the time ends the connection of a command that was killed
			return !needsOptions(call) ? List.of()
					: List.of("-oControlMaster=auto", "-oControlPersist=5m", controlPath(folder()));
		}
		catch (IOException ex) {
			return List.of();
		}
	}

	private static boolean needsOptions(List<String> call) {
		List<String> settings = run(call, "-G").orElse("").lines().toList();
		if (settings.stream().noneMatch((line) -> line.startsWith("controlpath "))) {
			// only OpenSSH knows this setting
			return settings.stream().anyMatch((line) -> line.startsWith("controlmaster "));
		}
		boolean lasts = !settings.contains("controlmaster false") && !settings.contains("controlpersist no");
		return !lasts && run(call, "-Ocheck").isEmpty();
	}

	private Path folder() throws IOException {
		if (this.folder == null) {
			try {
				Runtime.getRuntime().addShutdownHook(new Thread(this::close));
			}
			catch (IllegalStateException ex) {
				throw new IOException("The command is ending", ex);
			}
			this.folder = Files.createTempDirectory(this.parent, "dockermod-");
		}
		return this.folder;
	}

	private static String controlPath(Path folder) {
		return "-oControlPath=" + folder.resolve("%C");
	}

	/** Returns the output of ssh, unless it fails. These options make no login. */
	private static Optional<String> run(List<String> call, String... options) {
		List<String> words = new ArrayList<>(call);
		words.addAll(1, List.of(options));
		try {
			return Optional.of(ProgramRun.of(new ProcessBuilder(words), "", TIME))
				.filter(ProgramRun::succeeded)
				.map(ProgramRun::text);
		}
		catch (IOException ex) {
			return Optional.empty();
		}
	}

	/** Ends each shared connection as soon as its present calls have ended. */
	@Override
	public synchronized void close() {
		Path made = this.folder;
		if (made != null && !this.isClosed) {
			this.known.keySet().forEach((call) -> run(call, "-Ostop", controlPath(made)));
			FileSystemUtils.deleteRecursively(made.toFile());
		}
		this.isClosed = true;
	}

}
