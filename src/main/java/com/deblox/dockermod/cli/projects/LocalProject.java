package com.deblox.dockermod.cli.projects;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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

	/** Lets compose read the model, with further variables that take priority. */
	LocalProject read(Map<String, String> variables) {
		LocalCompose reader = this.compose.with(variables);
		return new LocalProject(reader, this.flags, this.directory, this.composeFiles, this.envFiles, this.profiles,
				this.isSearched, reader.config(this.flags));
	}

	/**
	 * Without a model, compose gets only the names in the files, because the rest can
	 * need the secrets of this very project.
	 */
	String name() {
		if (!this.model.isMissingNode()) {
			return CliJson.text(this.model, "name");
		}
		ObjectNode file = JsonNodeFactory.instance.objectNode();
		this.composeFiles.stream().flatMap((path) -> ComposeSources.parse(path, (text) -> {
		}).stream())
			.map((document) -> YamlNodes.text(YamlNodes.get(document, "name")))
			.filter((name) -> !name.isEmpty())
			.forEach((name) -> file.put("name", name));
		return CliJson.text(
				this.compose.probe(this.flags.stream().filter((flag) -> !flag.startsWith("--file=")).toList(), file),
				"name");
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
