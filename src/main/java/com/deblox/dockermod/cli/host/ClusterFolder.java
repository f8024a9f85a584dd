package com.deblox.dockermod.cli.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.PrivateFiles;
import com.deblox.dockermod.server.security.SecretFile;
import com.deblox.dockermod.server.security.TokenText;
import org.jspecify.annotations.Nullable;

/**
 * The files of a cluster in the folder in which a node starts, as in
 * {@code /etc/dockermod}. The node is a member if {@code cluster.yaml} exists, so this
 * class writes that file last.
 */
public final class ClusterFolder {

	private static final int SECRET_BYTES = 32;

	/** The folder of the service. */
	private static final Path SERVICE = Path.of("/etc/dockermod");

	/** The service cannot write into the folder with its settings. */
	private static final Path SERVICE_CACHE = Path.of("/var/cache/dockermod");

	private static final Path SERVICE_VARIABLES = Path.of("/etc/default/dockermod");

	private final Path folder;

	private final Path settings;

	private final Path secret;

	private final Path token;

	/** The file in which the node stores the addresses of the members that it has met. */
	private final Path remembered;

	private final @Nullable Path variables;

	public ClusterFolder(Path folder) {
		this(folder.toAbsolutePath().normalize(), isService(folder) ? SERVICE_VARIABLES : null);
	}

	/**
	 * {@code variables} is the environment file of the service, or {@code null} if no
	 * service starts the node.
	 */
	ClusterFolder(Path folder, @Nullable Path variables) {
		this.folder = folder;
		this.variables = variables;
		this.settings = this.folder.resolve("cluster.yaml");
		this.secret = this.folder.resolve("secret");
		this.token = this.folder.resolve("token");
		this.remembered = (isService(folder) ? SERVICE_CACHE : this.folder).resolve("members");
	}

	private static boolean isService(Path folder) {
		return folder.toAbsolutePath().normalize().equals(SERVICE);
	}

	public void requireReadable() {
		if (Files.isDirectory(this.folder) && !Files.isReadable(this.folder)) {
			throw failure("This user cannot read " + this.folder + ": run the command as root, as with sudo", null);
		}
	}

	public void requireWritable() {
		if (!Files.isDirectory(this.folder)) {
			throw failure(
					"There is no folder " + this.folder
							+ ": install the package, or name the folder in which the node starts with --directory",
					null);
		}
		if (!Files.isWritable(this.folder)) {
			throw failure("This user cannot write to " + this.folder + ": run the command as root, as with sudo", null);
		}
	}

	/** Fails if settings or secrets of the user conflict with those of the cluster. */
	public void requireNoConflicts() {
		List<String> conflicts = new UserSettings(this.folder, this.variables).conflicts();
		if (!conflicts.isEmpty()) {
			throw failure(
					"application.yaml in " + this.folder + ((this.variables != null) ? " or " + this.variables : "")
							+ " sets " + String.join(", ", conflicts)
							+ ", which would override the settings of the cluster: remove them " + "first",
					null);
		}
		List<Path> existing = Stream.of(this.secret, this.token).filter(Files::exists).toList();
		if (!existing.isEmpty() && !isMember()) {
			throw failure(existing.getFirst() + " already exists, without a " + this.settings.getFileName()
					+ ": move it away first, or delete it with 'dockermod cluster leave'", null);
		}
	}

	private static CommandException failure(String message, @Nullable IOException cause) {
		return new CommandException(ExitStatus.FAILED, message, cause);
	}

	public Path path() {
		return this.folder;
	}

	public boolean isMember() {
		return Files.exists(this.settings);
	}

	/**
	 * The port for clients. One in the user's settings takes priority, as it does for the
	 * node.
	 */
	public int port(int ofCluster) {
		Integer own = new UserSettings(this.folder, this.variables).port();
		return (own != null) ? own : ofCluster;
	}

	/** Whether the node uses TLS for clients. */
	public boolean isTls() {
		return new UserSettings(this.folder, this.variables).isTls();
	}

	public ClusterSettings settings() {
		return ClusterSettings.read(this.settings);
	}

	public String secret() {
		return read(this.secret, false);
	}

	public String token() {
		return read(this.token, true);
	}

	private static String read(Path file, boolean isToken) {
		try {
			return (isToken ? TokenText.lines(TokenText.read(file)) : SecretFile.lines(file)).stream()
				.findFirst()
				.orElseThrow(() -> new IOException("which contains only comments"));
		}
		catch (IOException ex) {
			throw failure("This command needs " + file + ", " + ex.getMessage()
					+ ": run it as root, as with sudo, on a host that is in a cluster", ex);
		}
	}

	/**
	 * The known addresses of members, with their ports: that of this host comes first.
	 */
	public List<String> members() {
		ClusterSettings settings = settings();
		Set<String> members = new LinkedHashSet<>(List.of(settings.member()));
		try {
			if (Files.exists(this.remembered)) {
				Files.readAllLines(this.remembered).forEach((line) -> members.add(line.split(" ", -1)[0]));
			}
		}
		catch (IOException ex) {
			// the settings have addresses, too
		}
		members.addAll(settings.members());
		return List.copyOf(members);
	}

	public static String randomSecret() {
		byte[] bytes = new byte[SECRET_BYTES];
		new SecureRandom().nextBytes(bytes);
		return HexFormat.of().formatHex(bytes);
	}

	/** Makes the node a member, from its next start. */
	public void write(ClusterSettings settings, String secret, String token) {
		PrivateFiles files = new PrivateFiles(SecretFile.SERVICE_GROUP);
		try {
			if (!isMember()) {
				// while a node leaves a cluster, it may still write the members of that
				// one
				Files.deleteIfExists(this.remembered);
			}
			files.writeSecret(this.secret, secret);
			files.writeSecret(this.token, token);
		}
		catch (IOException ex) {
			throw failure("The files in " + this.folder + " could not be written: " + ex, ex);
		}
		write(settings);
	}

	/** Changes the settings of a member, from its next start. */
	public void write(ClusterSettings settings) {
		try {
			new PrivateFiles(SecretFile.SERVICE_GROUP).writePublic(this.settings,
					settings.yaml(this.secret, this.token, this.remembered));
		}
		catch (IOException ex) {
			throw failure(this.settings + " could not be written: " + ex, ex);
		}
	}

	/** Returns the files of the cluster that exist. */
	public List<Path> files() {
		return allFiles().stream().filter((file) -> Files.exists(file, LinkOption.NOFOLLOW_LINKS)).toList();
	}

	private List<Path> allFiles() {
		return List.of(this.settings, this.secret, this.token, this.remembered);
	}

	/** Deletes the files of the cluster, and returns those that existed. */
	public List<Path> remove() {
		List<Path> removed = new ArrayList<>();
		try {
			for (Path file : allFiles()) {
				if (Files.deleteIfExists(file)) {
					removed.add(file);
				}
			}
		}
		catch (IOException ex) {
			throw failure("The files in " + this.folder + " could not be deleted: " + ex, ex);
		}
		return removed;
	}

	@Override
	public String toString() {
		return this.folder.toString();
	}

}
