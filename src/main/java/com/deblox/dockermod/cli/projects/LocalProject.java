package com.deblox.dockermod.cli.projects;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.SecretPlaceholder;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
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
 * @param ofHost the variables that come from the {@code .env} in the project's folder on
 * its host
 * @param model the output of {@code docker compose config}
 * @param stored what the cluster keeps for it
 */
public record LocalProject(LocalCompose compose, List<String> flags, Path directory, List<Path> composeFiles,
		List<Path> envFiles, List<String> profiles, boolean isSearched, Set<String> ofHost, JsonNode model,
		StoredValues stored) {

	public LocalProject(LocalCompose compose, List<String> flags, Path directory, List<Path> composeFiles,
			List<Path> envFiles, List<String> profiles, boolean isSearched, Set<String> ofHost, JsonNode model) {
		this(compose, flags, directory, composeFiles, envFiles, profiles, isSearched, ofHost, model, StoredValues.NONE);
	}

	/**
	 * Gives compose the values of the cluster, which take priority, and drops the env
	 * files that they replace.
	 * @param keepsProfiles whether the command line has named the profiles
	 */
	LocalProject with(StoredValues values, boolean keepsProfiles) {
		boolean hasProfiles = !keepsProfiles && values.variables().containsKey(SecretPlaceholder.PROFILES);
		List<String> rest = new ArrayList<>(this.flags);
		rest.removeIf((flag) -> hasProfiles && flag.startsWith("--profile="));
		if (rest.removeAll(values.replaced().stream().map((file) -> "--env-file=" + file).toList())) {
			// that file can have named the project
			rest.add("--project-name=" + values.project().name());
		}
		Map<String, String> variables = new HashMap<>(values.variables());
		if (!values.replaced().isEmpty()) {
			variables.put("COMPOSE_DISABLE_ENV_FILE", "true");
		}
		return new LocalProject(this.compose.with(variables), rest, this.directory, this.composeFiles,
				this.envFiles.stream().filter((file) -> !values.replaced().contains(file)).toList(),
				hasProfiles ? List.of() : this.profiles, this.isSearched, this.ofHost, this.model, values);
	}

	/** Gives compose further variables, and a further compose file that no node gets. */
	LocalProject with(Map<String, String> variables, @Nullable Path file) {
		return new LocalProject(this.compose.with(variables),
				Stream.concat(this.flags.stream(), Stream.ofNullable(file).map((one) -> "--file=" + one)).toList(),
				this.directory, this.composeFiles, this.envFiles, this.profiles, this.isSearched, this.ofHost,
				this.model, this.stored);
	}

	/**
	 * Lets compose read the model, with the variables of the host's {@code .env} that
	 * nothing else sets.
	 */
	LocalProject read(Map<String, String> ofHost) {
		Map<String, String> unset = new HashMap<>(ofHost);
		// the host must not choose the code that runs on this machine
		unset.keySet()
			.removeIf((name) -> this.compose.environment().env().containsKey(name)
					|| SecretPlaceholder.controlsCompose(name) || name.matches("(DYLD|GIT|BASH)_.*"));
		LocalCompose reader = this.compose.with(unset);
		return new LocalProject(reader, this.flags, this.directory, this.composeFiles, this.envFiles, this.profiles,
				this.isSearched, unset.keySet(), reader.config(this.flags), this.stored);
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

	LocalProject withModel(JsonNode model) {
		return new LocalProject(this.compose, this.flags, this.directory, this.composeFiles, this.envFiles,
				this.profiles, this.isSearched, this.ofHost, model, this.stored);
	}

	/** Returns the path from the project directory, as a node writes it. */
	String nameOf(Path file) {
		// on Windows, no relative path leads to another drive
		Path path = file.startsWith(this.directory.getRoot()) ? this.directory.relativize(file) : file;
		return path.toString().isEmpty() ? "." : path.toString().replace(path.getFileSystem().getSeparator(), "/");
	}

	boolean contains(Path file) {
		return file.startsWith(this.directory);
	}

	boolean hasSchedules() {
		return ComposeService.allOf(this.model).anyMatch(ComposeService::isScheduled);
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
