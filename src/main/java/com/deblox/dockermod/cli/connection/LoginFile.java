package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.PrivateFiles;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file {@code ~/.dockermod/login.json}, which only the user can read. It has the
 * latest sign-in, and those at other clusters below {@code others}.
 */
public final class LoginFile {

	/** Longer than a renewal, so that the next command gets its result. */
	private static final Duration LOCK_TIME = Duration.ofSeconds(45);

	private static final Duration PAUSE = Duration.ofMillis(50);

	private final CliEnvironment environment;

	private final @Nullable Path file;

	public LoginFile(CliEnvironment environment) {
		this.environment = environment;
		Path home = environment.home();
		this.file = (home != null) ? home.resolve(".dockermod", "login.json") : null;
	}

	public Path path() {
		if (this.file == null) {
			throw new CommandException(ExitStatus.USAGE,
					"The variable HOME is not set: set it to a folder of your own");
		}
		return this.file;
	}

	/** Returns the latest sign-in, or {@code null} if nobody has signed in. */
	public @Nullable Login read() {
		return find((login) -> true);
	}

	public @Nullable Login find(Predicate<Login> wanted) {
		return all().stream().filter(wanted).findFirst().orElse(null);
	}

	public List<Login> all() {
		if (this.file == null || !Files.exists(this.file)) {
			return List.of();
		}
		try {
			JsonNode json = CliJson.read(Files.readAllBytes(this.file));
			return Stream.concat(Stream.of(json), json.path("others").valueStream())
				.map((each) -> Login.parse(each, this.environment))
				.toList();
		}
		catch (IOException | JacksonException | DateTimeException | InvalidPathException | CommandException ex) {
			// the cause would quote a token
			throw new CommandException(ExitStatus.FAILED,
					this.file + " holds no sign-in that this user can read: delete it, and run 'dockermod login'");
		}
	}

	/** Stores a sign-in as the latest one. */
	public void write(Login login) {
		store(Stream.concat(Stream.of(login), all().stream().filter((each) -> !each.hasContextOf(login))).toList());
	}

	/** Stores a renewal, which must not change the cluster of later commands. */
	void update(Login login) {
		store(all().stream().map((each) -> each.hasContextOf(login) ? login : each).toList());
	}

	public void delete(Login login) {
		store(all().stream()
			.filter((each) -> !each.hasContextOf(login))
			.map((each) -> each.without(login.target()))
			.toList());
	}

	public void store(List<Login> logins) {
		try {
			if (logins.isEmpty()) {
				Files.deleteIfExists(path());
				return;
			}
			ObjectNode json = logins.getFirst().json();
			logins.stream().skip(1).forEach((other) -> json.withArrayProperty("others").add(other.json()));
			PrivateFiles.replace(path(), CliJson.pretty(json) + "\n");
		}
		catch (IOException ex) {
			throw unwritable(ex);
		}
	}

	/**
	 * Runs a change while no other command makes one. A provider may end a sign-in if it
	 * gets one refresh token twice.
	 */
	public <T extends @Nullable Object> T locked(Supplier<T> change) {
		try {
			PrivateFiles.createFolders(path().resolveSibling(""));
			// the lock ends with its channel
			try (FileChannel channel = FileChannel.open(path().resolveSibling("login.lock"),
					Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), PrivateFiles.ownerOnly(path()))) {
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
