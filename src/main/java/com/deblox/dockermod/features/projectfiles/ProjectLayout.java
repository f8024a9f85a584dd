package com.deblox.dockermod.features.projectfiles;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The location of a project on its host.
 *
 * @param folder the folder against which relative paths are resolved
 * @param composeFiles the compose files in this folder from which somebody started the
 * project. Empty if the folder has none
 * @param envFiles the files that were given to {@code --env-file}
 */
public record ProjectLayout(String folder, List<String> composeFiles, List<String> envFiles) {

	/** Compose reads only the first override file that exists. */
	public static final List<String> OVERRIDES = List.of("compose.override.yml", "compose.override.yaml",
			"docker-compose.override.yml", "docker-compose.override.yaml");

	/** Returns the layout of a project whose files are not on its host. */
	public static ProjectLayout of(String folder) {
		return new ProjectLayout(UnixPaths.clean(folder), List.of(), List.of());
	}

	/**
	 * Reads the labels of a container.
	 * @return the layout, or {@code null} if they name no folder
	 */
	public static @Nullable ProjectLayout ofLabels(JsonNode labels) {
		String folder = UnixPaths.clean(labels.path(Labels.PROJECT + ".working_dir").asString(""));
		return (!folder.startsWith("/") || folder.contains("\0")) ? null
				: new ProjectLayout(folder, names(labels.path(Labels.PROJECT + ".config_files"), folder),
						names(labels.path(Labels.PROJECT + ".environment_file"), folder));
	}

	/**
	 * Reads the file names in a label. Skips "-", the standard input, which a project
	 * from the web UI has there.
	 */
	private static List<String> names(JsonNode label, String folder) {
		return Stream.of(label.asString("").split(",", -1))
			.filter((path) -> !path.isEmpty() && !path.equals("-") && !path.contains("\0"))
			.map((path) -> UnixPaths.relativize(folder, UnixPaths.resolve(folder, path)))
			.toList();
	}

	public boolean hasFilesOnHost() {
		return !this.composeFiles.isEmpty();
	}

	public ProjectLayout withoutFiles() {
		return of(this.folder);
	}

}
