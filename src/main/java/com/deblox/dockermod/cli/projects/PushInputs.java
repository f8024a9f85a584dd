package com.deblox.dockermod.cli.projects;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.formats.SecretPlaceholder;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import tools.jackson.databind.JsonNode;

/**
 * Lists the paths that a deploy reads, so that the home of a followed branch knows which
 * commits concern the project. A path need not exist.
 */
final class PushInputs {

	private PushInputs() {
	}

	static List<Path> of(LocalProject project, Collection<LocalProject> tasks) {
		List<LocalProject> parts = Stream.concat(Stream.of(project), tasks.stream()).toList();
		parts.forEach(PushInputs::checkHome);
		return parts.stream()
			.flatMap(PushInputs::pathsOf)
			.flatMap((path) -> Stream.of(path, LocalTree.real(path)))
			.distinct()
			.sorted()
			.toList();
	}

	/** Whether a service pulls an image that each commit names otherwise. */
	static boolean usesCommit(LocalProject project, Collection<LocalProject> tasks) {
		String commit = project.compose().environment().variable(SecretPlaceholder.COMMIT);
		return commit != null && Stream.concat(Stream.of(project), tasks.stream())
			.flatMap((part) -> ComposeService.allOf(part.model()))
			.anyMatch((service) -> !service.has("build") && service.image().contains(commit));
	}

	/** The helper's home folder would lie in the host's /tmp, which a reboot empties. */
	private static void checkHome(LocalProject project) {
		Path home = project.compose().environment().home();
		if (home != null && Stream.of("services", "volumes", "configs", "secrets")
			.anyMatch((section) -> project.model().path(section).toString().contains(home.toString()))) {
			throw new CommandException(ExitStatus.FAILED,
					"The compose files use ~ or $HOME, and a push has no home folder: write the absolute path on the host, or one that begins with ./");
		}
	}

	private static Stream<Path> pathsOf(LocalProject project) {
		return Stream
			.of(List.of(project.directory().resolve(".env")), project.composeFiles(), project.envFiles(),
					new ComposeSources(project).files().keySet(), ProjectMounts.all(project).keySet(),
					ComposeService.allOf(project.model())
						.filter((service) -> service.has("build"))
						.flatMap((service) -> pathsOfBuild(project, service.json().path("build")))
						.toList())
			.flatMap(Collection::stream);
	}

	/** A context that is a URL or an image becomes a path that no commit has. */
	private static Stream<Path> pathsOfBuild(LocalProject project, JsonNode build) {
		Path context = project.directory().resolve(ComposeText.of(build.path("context")));
		Path dockerfile = context.resolve(ComposeText.of(build.path("dockerfile")));
		Stream<Path> further = Stream
			.concat(build.path("additional_contexts").valueStream(), build.path("secrets")
				.valueStream()
				.map((use) -> project.model().path("secrets").path(use.path("source").asString("")).path("file")))
			.map((path) -> project.directory().resolve(ComposeText.of(path)));
		return Stream.concat(Stream.of(context, dockerfile, Path.of(dockerfile + ".dockerignore")), further)
			.map(Path::normalize);
	}

}
