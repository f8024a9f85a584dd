package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.docker.BackupTrailer;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The dump of a container's database in the manifest of a backup. Its JSON is a stored
 * format.
 *
 * @param container the name of the container
 * @param load the command that loads it, for those who do that by hand
 * @param replaces the folders of the archive that are empty, and the files that it lacks,
 * because the dump has their data
 * @param copied the volumes and paths whose files in the archive can be the database,
 * because nothing says where that is
 * @param settings the folder in the container for the {@link #settingsTree()}, or an
 * empty string
 */
record Dump(String container, String load, List<String> replaces, List<String> copied, String settings) {

	/**
	 * Runs a line so that each command in it counts. Otherwise, a failed dump in front of
	 * a pipe would end with the status 0.
	 */
	private static final String SHELL = """
			for shell in bash sh; do ! $shell -o pipefail -c : </dev/null 2>/dev/null || exec $shell -eo pipefail -c "$0"; done
			case $0 in *\\|*) echo "This shell cannot tell whether a pipe fails: use an image with bash, or no pipe" >&2; exit 1; esac
			exec sh -ec "$0\"""";

	/** Accepts the dumps of older archives, which lack the last two fields. */
	Dump {
		copied = Objects.requireNonNullElse(copied, List.of());
		settings = Objects.requireNonNullElse(settings, "");
	}

	String tree() {
		return BackupTrailer.DUMPS + "/" + this.container;
	}

	/**
	 * Returns the tree of PostgreSQL's configuration files. No container has such a name.
	 */
	String settingsTree() {
		return BackupTrailer.DUMPS + "/_" + this.container;
	}

	/** Says how to load it without a node. */
	String byHand() {
		return "start only " + this.container + " on empty storage, and run: tar -xOf FILE " + tree()
				+ " | docker exec -i " + this.container + " "
				+ (isList(this.load) ? words(this.load).stream() : Stream.of("sh", "-c", this.load)).map(Dump::quote)
					.collect(Collectors.joining(" "))
				+ (this.settings.isEmpty() ? "" : " && tar -xOf FILE " + settingsTree() + " | docker cp - "
						+ quote(this.container + ":" + this.settings) + " && docker restart " + this.container);
	}

	static String quote(String word) {
		return word.matches("[\\w./=:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
	}

	/** Returns this dump for a restore that leaves some volumes and paths out. */
	Dump leaving(List<String> leave) {
		return new Dump(this.container, this.load, this.replaces,
				this.copied.stream().filter((source) -> !UnixPaths.isIn(source, leave)).toList(), this.settings);
	}

	/** Returns the error of a load on top of files that can be the database. */
	Optional<String> overlap() {
		return this.copied.isEmpty() ? Optional.empty() : Optional.of(this.container
				+ " gets its dump on top of the files of " + String.join(", ", this.copied)
				+ ". If they include the database, the load can fail or double its rows: remove what this restore has created, "
				+ "and repeat it with --leave for the database's volume or path. For later backups, set the label "
				+ Labels.DUMP_REPLACES + ".");
	}

	/** Returns one of a dump's labels, or else what {@value Labels#BACKUP} stands for. */
	static String commandOf(String label, ContainerDetails container, DataHost host) {
		String own = labelOf(label, container, host);
		return own.isEmpty() ? Database.of(container, host).map((database) -> database.expand(label)).orElse("") : own;
	}

	/** Returns a label's value, or an empty string if only the image has the label. */
	static String labelOf(String label, ContainerDetails container, DataHost host) {
		return (!container.label(label).isBlank() && Provenance.isRequested(label, container, host.client()))
				? container.label(label).strip() : "";
	}

	/** As in a Dockerfile, a command is a JSON array, or else a line for the shell. */
	static List<String> words(String command) {
		return isList(command) ? DockerFormat.texts(JsonMapper.shared().readTree(command))
				: List.of("sh", "-c", SHELL, command);
	}

	private static boolean isList(String command) {
		try {
			JsonNode json = JsonMapper.shared().readTree(command);
			return json.isArray() && !json.isEmpty() && json.valueStream().allMatch(JsonNode::isString);
		}
		catch (JacksonException ex) {
			return false;
		}
	}

}
