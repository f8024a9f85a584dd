package com.deblox.dockermod.cli.projects;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.cli.CommandException;
import tools.jackson.databind.JsonNode;

/**
 * Finds the paths that the services of a project mount, also as configs and secrets.
 */
final class ProjectMounts {

	private ProjectMounts() {
	}

	/**
	 * Returns the paths, and whether a service may write to them. An absolute path
	 * outside the project directory belongs to the host, and is left out.
	 */
	static Map<Path, Boolean> of(LocalProject project) {
		Map<Path, Boolean> mounts = all(project);
		if (!mounts.keySet().stream().allMatch(project::contains)) {
			Set<Path> above = writtenAsRelative(project);
			mounts.keySet().removeIf((path) -> !project.contains(path) && !above.contains(path));
		}
		return mounts;
	}

	static Map<Path, Boolean> inFolder(LocalProject project) {
		Map<Path, Boolean> mounts = all(project);
		mounts.keySet().removeIf((path) -> !project.contains(path));
		return mounts;
	}

	static Map<Path, Boolean> all(LocalProject project) {
		Map<Path, Boolean> mounts = new TreeMap<>();
		visit(project.model(), (source, writes) -> mounts.merge(project.directory().resolve(source).normalize(), writes,
				Boolean::logicalOr));
		return mounts;
	}

	/** Whether a service of any profile may write to a path. */
	static boolean isWrittenByAny(LocalProject project, Path path) {
		Map<Path, Boolean> mounts = new HashMap<>();
		try {
			visit(project.compose()
				.config(Stream.concat(project.flags().stream(), Stream.of("--profile=*")).toList(), "--no-consistency"),
					(source, writes) -> mounts.merge(project.directory().resolve(source).normalize(), writes,
							Boolean::logicalOr));
			return mounts.getOrDefault(path, false);
		}
		catch (CommandException ex) {
			// another profile can need files that this machine lacks, and the host's
			// folder is the safe choice
			return true;
		}
	}

	private static Set<Path> writtenAsRelative(LocalProject project) {
		Map<String, Boolean> sources = new TreeMap<>();
		visit(project.compose().config(project.flags(), "--no-path-resolution", "--no-consistency"), sources::put);
		return sources.keySet()
			.stream()
			.filter((source) -> source.startsWith("."))
			.map((source) -> project.directory().resolve(source).normalize())
			.collect(Collectors.toSet());
	}

	private static void visit(JsonNode model, BiConsumer<String, Boolean> visitor) {
		for (ComposeService service : ComposeService.allOf(model).toList()) {
			service.mounts()
				.filter(ComposeMount::isBind)
				.forEach((mount) -> visitor.accept(mount.source(), !mount.isReadOnly()));
			// a secret that only a build uses stays on this machine
			for (String section : List.of("configs", "secrets")) {
				service.json()
					.path(section)
					.valueStream()
					.map((use) -> model.path(section).path(use.path("source").asString("")).path("file"))
					.filter(JsonNode::isString)
					.forEach((file) -> visitor.accept(ComposeText.of(file), false));
			}
		}
	}

}
