package com.deblox.dockermod.cli.projects;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.MissingNode;

/**
 * The flags of {@code docker compose} that select a project. Compose does not print which
 * files it has read, so this class repeats its search for them.
 */
final class ComposeOptions {

	/** Compose reads only the first of these that exists. */
	static final List<String> FILES = List.of("compose.yaml", "compose.yml", "docker-compose.yml",
			"docker-compose.yaml");

	private static final List<String> OVERRIDES = List.of("compose.override.yml", "compose.override.yaml",
			"docker-compose.override.yml", "docker-compose.override.yaml");

	private static final List<String> SETTINGS = List.of("COMPOSE_FILE", "COMPOSE_PATH_SEPARATOR", "COMPOSE_PROFILES");

	@Option(names = { "-f", "--file" }, paramLabel = "FILE",
			description = "A compose file. Can be repeated (default: COMPOSE_FILE, else the compose file in this "
					+ "folder or above it, and its override file)")
	private List<Path> files = new ArrayList<>();

	@Option(names = { "-p", "--project-name", "--project" }, paramLabel = "PROJECT",
			description = "The name of the project (default: COMPOSE_PROJECT_NAME, else 'name' in the files, else that "
					+ "of the project directory)")
	private @Nullable String name;

	@Option(names = "--profile", paramLabel = "NAME",
			description = "A profile to enable. Can be repeated (default: COMPOSE_PROFILES)")
	private List<String> profiles = new ArrayList<>();

	@Option(names = "--env-file", paramLabel = "FILE",
			description = "A file with variables. Can be repeated (default: COMPOSE_ENV_FILES, else .env)")
	private List<Path> envFiles = new ArrayList<>();

	@Option(names = "--project-directory", paramLabel = "FOLDER",
			description = "The folder at which relative paths start (default: that of the first compose file)")
	private @Nullable Path directory;

	/** Returns the name of the current folder's project, or fails with some advice. */
	static String projectOfFolder(CliEnvironment environment, String advice) {
		try {
			return new ComposeOptions().locate(LocalCompose.here(environment)).name();
		}
		catch (CommandException ex) {
			throw new CommandException(ex.status(), ex.getMessage() + "\n" + advice, ex);
		}
	}

	/** Finds the files of the project, and leaves its model empty. */
	LocalProject locate(LocalCompose compose) {
		Path here = compose.folder();
		List<Path> named = absolute(here, this.files.stream().map(Path::toString));
		Path start = directory(here, named);
		List<Path> namedEnvFiles = absolute(here, !this.envFiles.isEmpty() ? this.envFiles.stream().map(Path::toString)
				: split(compose.environment().variable("COMPOSE_ENV_FILES"), ","));
		List<Path> firstEnvFiles = namedEnvFiles.isEmpty() ? dotEnv(compose, start) : namedEnvFiles;
		Map<String, String> settings = settings(compose, firstEnvFiles);
		List<Path> found = named.isEmpty() ? search(here, start, settings) : named;
		Path home = directory(here, found);
		found.forEach((file) -> checkFile(file, home));
		// the .env where the search has started takes priority over that of the project
		List<Path> allEnvFiles = namedEnvFiles.isEmpty() ? dotEnv(compose, home, start) : namedEnvFiles;
		if (!allEnvFiles.equals(firstEnvFiles)) {
			settings = settings(compose, allEnvFiles);
		}
		List<String> active = !this.profiles.isEmpty() ? this.profiles
				: split(settings.get("COMPOSE_PROFILES"), ",").map(String::strip).toList();
		List<String> flags = new ArrayList<>(List.of("--project-directory=" + home));
		found.forEach((file) -> flags.add("--file=" + file));
		allEnvFiles.forEach((file) -> flags.add("--env-file=" + file));
		active.forEach((profile) -> flags.add("--profile=" + profile));
		if (this.name != null) {
			flags.add("--project-name=" + this.name);
		}
		// a node, too, runs compose in the project directory, so $PWD means the same
		LocalCompose atHome = new LocalCompose(compose.environment(), home);
		return new LocalProject(atHome, flags, home, found, allEnvFiles, active,
				named.isEmpty() && settings.getOrDefault("COMPOSE_FILE", "").isBlank(), Set.of(),
				MissingNode.getInstance());
	}

	private static void checkFile(Path file, Path home) {
		if (!Files.isDirectory(home) || !Files.isRegularFile(file)) {
			throw new CommandException(ExitStatus.USAGE, Files.isRegularFile(file)
					? "There is no folder " + home + ": correct --project-directory"
					: "There is no file " + file + ": name a compose file that is saved in the project directory");
		}
	}

	private Path directory(Path here, List<Path> composeFiles) {
		if (this.directory != null) {
			return here.resolve(this.directory).normalize();
		}
		return composeFiles.isEmpty() ? here : composeFiles.getFirst().resolveSibling("");
	}

	boolean namesProfiles() {
		return !this.profiles.isEmpty();
	}

	/** Whether compose would read no {@code .env}, even if the folder had one. */
	boolean skipsDotEnv(LocalCompose compose) {
		return !this.envFiles.isEmpty() || isDotEnvOff(compose)
				|| split(compose.environment().variable("COMPOSE_ENV_FILES"), ",").findAny().isPresent();
	}

	private static boolean isDotEnvOff(LocalCompose compose) {
		return String.valueOf(compose.environment().variable("COMPOSE_DISABLE_ENV_FILE")).matches("(?i)1|t|true");
	}

	private static List<Path> dotEnv(LocalCompose compose, Path... folders) {
		return isDotEnvOff(compose) ? List.of()
				: Stream.of(folders)
					.map((each) -> each.resolve(".env"))
					.filter(Files::isRegularFile)
					.distinct()
					.toList();
	}

	private static Map<String, String> settings(LocalCompose compose, List<Path> envFiles) {
		Map<String, String> settings = new HashMap<>(compose.environment().env());
		if (!envFiles.isEmpty()) {
			settings.putAll(compose.evaluate("probe", envFiles, SETTINGS));
		}
		return settings;
	}

	private static List<Path> search(Path here, Path start, Map<String, String> settings) {
		String separator = settings.getOrDefault("COMPOSE_PATH_SEPARATOR", "");
		List<Path> named = absolute(here,
				split(settings.get("COMPOSE_FILE"), separator.isEmpty() ? File.pathSeparator : separator));
		if (!named.isEmpty()) {
			return named;
		}
		for (Path folder = start; folder != null; folder = folder.getParent()) {
			if (first(folder, FILES).findAny().isPresent()) {
				return Stream.concat(first(folder, FILES), first(folder, OVERRIDES)).toList();
			}
		}
		throw new CommandException(ExitStatus.USAGE,
				"There is no compose.yaml in " + start + " or above it: change to the folder of the project");
	}

	private static Stream<Path> first(Path folder, List<String> names) {
		return names.stream().map(folder::resolve).filter(Files::exists).limit(1);
	}

	private static Stream<String> split(@Nullable String list, String separator) {
		return Stream.ofNullable(list)
			.flatMap(Pattern.compile(separator, Pattern.LITERAL)::splitAsStream)
			.filter((part) -> !part.isBlank());
	}

	private static List<Path> absolute(Path here, Stream<String> paths) {
		return paths.map((path) -> here.resolve(path).normalize()).toList();
	}

}
