package com.deblox.dockermod.base.archive;

import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.linux.UnixPaths;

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
public record SavedDump(String container, String load, List<String> replaces, List<String> copied, String settings) {

	/** Accepts the dumps of older archives, which lack the last two fields. */
	public SavedDump {
		copied = Objects.requireNonNullElse(copied, List.of());
		settings = Objects.requireNonNullElse(settings, "");
	}

	public String tree() {
		return "dumps/" + this.container;
	}

	/**
	 * Returns the tree of PostgreSQL's configuration files. No container has such a name.
	 */
	public String settingsTree() {
		return "dumps/_" + this.container;
	}

	/** Returns this dump for a restore that leaves some volumes and paths out. */
	public SavedDump leaving(List<String> leave) {
		return new SavedDump(this.container, this.load, this.replaces,
				this.copied.stream().filter((source) -> !UnixPaths.isIn(source, leave)).toList(), this.settings);
	}

}
