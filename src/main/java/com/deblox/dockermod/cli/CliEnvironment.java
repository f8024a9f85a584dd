package com.deblox.dockermod.cli;

import java.io.Console;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

import com.deblox.dockermod.base.docker.FileIdentity;
import org.jspecify.annotations.Nullable;

/**
 * The process that runs a command: its variables, streams and terminal.
 *
 * @param env the environment variables
 * @param in standard input
 * @param out standard output, not buffered
 * @param err standard error, not buffered
 * @param terminal whether the output goes to a terminal
 * @param socket the default path of the local node's unix socket
 * @param clock the clock for relative times
 */
public record CliEnvironment(Map<String, String> env, InputStream in, OutputStream out, OutputStream err,
		boolean terminal, Path socket, Clock clock) {

	public static final boolean IS_WINDOWS = File.separatorChar == '\\';

	/** The default path of a node's unix socket. */
	public static final String SOCKET = "/run/dockermod/docker.sock";

	public static CliEnvironment ofProcess() {
		return new CliEnvironment(System.getenv(), System.in, new FileOutputStream(FileDescriptor.out),
				new FileOutputStream(FileDescriptor.err), isTerminal(), Path.of(SOCKET), Clock.systemUTC());
	}

	/** On Java 25, {@code System.console()} is {@code null} if there is no console. */
	@SuppressWarnings("SystemConsoleNull")
	private static boolean isTerminal() {
		return System.console() != null && System.console().isTerminal();
	}

	/**
	 * Reads a line without an echo. Returns {@code null} if there is no terminal, or its
	 * input has ended.
	 */
	@SuppressWarnings("SystemConsoleNull")
	public char @Nullable [] readPassword(String prompt) {
		Console console = System.console();
		return (this.terminal && console != null && console.isTerminal()) ? console.readPassword("%s", prompt) : null;
	}

	/**
	 * Returns the identity of the file to which standard output is redirected, if any.
	 */
	public @Nullable String outputIdentity() {
		return (this.out instanceof FileOutputStream) ? FileIdentity.of(Path.of("/proc/self/fd/1")) : null;
	}

	/** The value of a variable. An empty value counts as none. */
	public @Nullable String variable(String name) {
		String value = this.env.get(name);
		if (value == null || value.isEmpty()) {
			return null;
		}
		ProcessText.checkVariable(name, value);
		return value;
	}

	/** Reads a path of this machine. */
	public Path path(String text) {
		return this.socket.getFileSystem().getPath(text);
	}

	/** The user's home folder, as the docker command finds it. */
	public @Nullable Path home() {
		String home = variable(this.socket.getFileSystem().getSeparator().equals("/") ? "HOME" : "USERPROFILE");
		return (home != null) ? path(home) : null;
	}

	/** Finds a program in {@code PATH}. */
	public @Nullable Path program(String name) {
		String path = this.env.get(this.env.containsKey("Path") && IS_WINDOWS ? "Path" : "PATH");
		for (String folder : (path != null) ? path.split(File.pathSeparator, -1) : new String[0]) {
			Path program = IS_WINDOWS ? Path.of(folder.replace("\"", ""), name + ".exe") : Path.of(folder, name);
			if (!folder.isEmpty() && Files.isExecutable(program)) {
				return program;
			}
		}
		return null;
	}

	/** See <a href="https://no-color.org">no-color.org</a>. */
	public boolean isColoured() {
		return this.terminal && variable("NO_COLOR") == null && !"dumb".equals(variable("TERM"));
	}

}
