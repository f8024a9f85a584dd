package com.deblox.dockermod.features.backups.databases;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.server.web.BadRequests;

import org.springframework.core.io.ClassPathResource;

/**
 * The database that the label {@value Labels#BACKUP} names, as in {@code postgres} or
 * {@code sqlite:/data/app.db}, or that a container without a label runs from one of the
 * {@link OfficialImages}.
 *
 * @param paths a server's data directory, or SQLite's files
 */
public record Database(Kind kind, List<String> paths) {

	public static Optional<Database> of(ContainerDetails container, DataHost host) {
		String label = BackupLabels.read(Labels.BACKUP, container, host);
		return namesOne(label) ? Optional.of(parse(label, container)) : recognize(container, host);
	}

	/** Whether a value of {@value Labels#BACKUP} is meant to name a database. */
	static boolean namesOne(String label) {
		return !List.of("", Labels.BACKUP_LIVE, Labels.BACKUP_STOP).contains(label.strip());
	}

	/** Finds the server of a container whose labels do not say how to save it. */
	static Optional<Database> recognize(ContainerDetails container, DataHost host) {
		return OfficialImages.kindOf(container, () -> host.client().findImageOf(container))
			.filter((kind) -> Stream.of(Labels.BACKUP, Labels.DUMP)
				.allMatch((label) -> BackupLabels.read(label, container, host).isEmpty()))
			.map((kind) -> new Database(kind, usualPaths(kind, container)))
			.filter((database) -> database.paths().size() == 1);
	}

	/** Returns one of a dump's labels, or else what {@value Labels#BACKUP} stands for. */
	public static String commandOf(String label, ContainerDetails container, DataHost host) {
		String own = BackupLabels.read(label, container, host);
		return own.isEmpty() ? of(container, host).map((database) -> database.expand(label)).orElse("") : own;
	}

	static Database parse(String label, ContainerDetails container) {
		Database database = read(label, container);
		for (String path : database.paths()) {
			// SQLite's journals lie beside its file
			String folder = (database.kind() == Kind.SQLITE) ? UnixPaths.parent(path) : path;
			Optional<MountPoint> mount = DatabasePaths.mountOf(container, folder);
			if (mount.isEmpty() || !mount.equals(DatabasePaths.mountOf(container, path))) {
				throw DataHost.refusal(describe(label, container) + ", but " + BadRequests.shown(path)
						+ " lies in no writable volume or folder: mount one, or name the right path after "
						+ database.kind().word() + ":");
			}
		}
		return database;
	}

	private static String describe(String label, ContainerDetails container) {
		return "The label " + Labels.BACKUP + " of " + container.name() + " is \"" + BadRequests.shown(label) + "\"";
	}

	/** Reads a label without a look at the mounts. */
	static Database read(String label, ContainerDetails container) {
		String[] parts = label.split(":", 2);
		String wrong = describe(label, container);
		Kind kind = Stream.of(Kind.values())
			.filter((one) -> one.word().equals(parts[0]))
			.findFirst()
			.orElseThrow(() -> DataHost
				.refusal(wrong + ": write postgres, mariadb, mysql, redis, valkey, sqlite:PATH, live or stop"));
		List<String> paths = (parts.length > 1) ? UnixPaths.split(parts[1]) : usualPaths(kind, container);
		if (paths.isEmpty() || (paths.size() > 1 && kind != Kind.SQLITE)) {
			throw DataHost
				.refusal(wrong + ": name the database's path in the container, as in " + kind.word() + ":/data/db");
		}
		return new Database(kind, paths);
	}

	private static List<String> usualPaths(Kind kind, ContainerDetails container) {
		return switch (kind) {
			case POSTGRES -> DatabasePaths.variable(container.config(), DatabasePaths.PGDATA).toList();
			case MARIADB, MYSQL -> List.of("/var/lib/mysql");
			case REDIS, VALKEY -> List.of(ServerMounts.folderOfRedis(container));
			case SQLITE -> List.of();
		};
	}

	/** Returns the line that prints a server's files or dump in its container. */
	String saveCommand() {
		return "probe=\n" + command();
	}

	/** Returns the line that only checks whether {@link #saveCommand} can work. */
	String probeCommand() {
		return "probe=1\n" + command();
	}

	/** Returns the variables for both lines. They can have a password. */
	List<String> variablesFor(ContainerDetails container) {
		return !isRedis() ? List.of() : List.of("DOCKERMOD_ARGUMENTS="
				+ String.join(" ", ServerArguments.of(container.config(), OfficialImages.REDIS).orElse(List.of())));
	}

	boolean isRedis() {
		return this.kind == Kind.REDIS || this.kind == Kind.VALKEY;
	}

	private String command() {
		return "set -- " + DumpCommands.quote(this.paths.getFirst()) + "\n" + switch (this.kind) {
			case POSTGRES -> script("server", "postgres");
			case MARIADB -> script("server", "root-password", "mariadb");
			case MYSQL -> script("server", "root-password", "mysql-dump");
			case REDIS, VALKEY -> script("server", "redis");
			case SQLITE -> throw new IllegalStateException("A helper copies SQLite's files");
		};
	}

	/** Whether the archive gets a dump, and not the database's files. */
	boolean isDumped() {
		return this.kind == Kind.MYSQL;
	}

	/** Returns the value of a dump's label for which the word stands. */
	String expand(String label) {
		return !isDumped() ? "" : switch (label) {
			case Labels.DUMP -> saveCommand();
			case Labels.LOAD -> script("root-password", "mysql-load");
			default -> this.paths.getFirst();
		};
	}

	/** Drops the comments, because Docker's events show the whole command. */
	private static String script(String... names) {
		StringBuilder script = new StringBuilder();
		for (String name : names) {
			try {
				script.append(
						new ClassPathResource("databases/" + name + ".sh").getContentAsString(StandardCharsets.UTF_8));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
		return script.toString().replaceAll("(?m)^(#.*)?\n", "").strip();
	}

	/** The words of the label. */
	enum Kind {

		POSTGRES, MARIADB, MYSQL, REDIS, VALKEY, SQLITE;

		String word() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

}
