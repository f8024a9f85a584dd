package com.deblox.dockermod.cli.projects;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;

/**
 * A compose project on the machine of the command. All paths are absolute.
 *
 * @param flags select this project in a call of compose
 * @param envFiles the files with variables for the compose files. The last one wins
 * @param isSearched whether nobody has named the compose files, so that an override file
 * counts
 * @param model the output of {@code docker compose config}
 */
public record LocalProject(LocalCompose compose, List<String> flags, Path directory, List<Path> composeFiles,
		List<Path> envFiles, List<String> profiles, boolean isSearched, JsonNode model) {

	String name() {
		return CliJson.text(this.model, "name");
	}

	/** Returns the path from the project directory, as a node writes it. */
	String nameOf(Path file) {
		// on Windows, no relative path leads to another drive
		Path path = file.startsWith(this.directory.getRoot()) ? this.directory.relativize(file) : file;
		return path.toString().isEmpty() ? "." : path.toString().replace(File.separatorChar, '/');
	}

	boolean contains(Path file) {
		return file.startsWith(this.directory);
	}

	List<String> servicesWithBuild() {
		return this.model.path("services")
			.propertyStream()
			.filter((service) -> service.getValue().has("build"))
			.map(Map.Entry::getKey)
			.toList();
	}

	/** Returns the images of all services but these. */
	List<String> imagesWithout(List<String> services) {
		return this.model.path("services")
			.propertyStream()
			.filter((service) -> !services.contains(service.getKey()) && service.getValue().has("image"))
			.map((service) -> CliJson.text(service.getValue(), "image"))
			.toList();
	}

}
