package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.PrivateFiles;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The file {@code ~/.dockermod/login.json}, which only the user can read.
 */
public final class LoginFile {

	/** Longer than a renewal, so that the next command gets its result. */
	private static final Duration LOCK_TIME = Duration.ofSeconds(45);

	private static final Duration PAUSE = Duration.ofMillis(50);

	private final @Nullable Path file;

	public LoginFile(CliEnvironment environment) {
		String home = environment.variable("HOME");
		this.file = (home != null) ? Path.of(home, ".dockermod", "login.json") : null;
	}

	Path path() {
		if (this.file == null) {
			throw new CommandException(ExitStatus.USAGE,
					"The variable HOME is not set: set it to a folder of your own");
		}
		return this.file;
	}

	/** Returns {@code null} if nobody has signed in. */
	public @Nullable Login read() {
		try {
			return (this.file != null && Files.exists(this.file))
					? Login.parse(CliJson.read(Files.readAllBytes(this.file))) : null;
		}
		catch (IOException | JacksonException | DateTimeException | InvalidPathException | CommandException ex) {
			throw new CommandException(ExitStatus.FAILED,
					this.file + " holds no sign-in that this user can read: delete it, and run 'dockermod login'", ex);
		}
	}

	public void write(Login login) {
		try {
			PrivateFiles.replace(path(), CliJson.pretty(login.json()) + "\n");
		}
		catch (IOException ex) {
			throw unwritable(ex);
		}
	}

	void delete() {
		try {
			Files.deleteIfExists(path());
		}
		catch (IOException ex) {
			throw unwritable(ex);
		}
	}

	/**
	 * Runs a change while no other command makes one. A provider may end a sign-in if it
	 * gets one refresh token twice.
	 */
	<T extends @Nullable Object> T locked(Supplier<T> change) {
		try {
			Files.createDirectories(path().resolveSibling(""),
					PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
			// the lock ends with its channel
			try (FileChannel channel = FileChannel.open(path().resolveSibling("login.lock"),
					Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
					PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
				Deadline deadline = Deadline.in(LOCK_TIME);
				while (!tryLock(channel)) {
					if (deadline.isExpired()) {
						throw new CommandException(ExitStatus.FAILED,
								"Another dockermod command renews the sign-in, and does not end: end it, and try again");
					}
					LockSupport.parkNanos(PAUSE.toNanos());
				}
				return change.get();
			}
		}
		catch (IOException ex) {
			throw unwritable(ex);
		}
	}

	private static boolean tryLock(FileChannel channel) throws IOException {
		try {
			return channel.tryLock() != null;
		}
		catch (OverlappingFileLockException ex) {
			return false;
		}
	}

	private CommandException unwritable(IOException ex) {
		return new CommandException(ExitStatus.FAILED,
				"The sign-in cannot be written to " + this.file + " (" + ex + "): let this user write to its folder",
				ex);
	}

}
