package com.deblox.dockermod.features.deploys.containers;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;

/**
 * The files that a client's compose has read, as the labels of its container name them.
 */
record ComposeFlags(List<String> composeFiles, List<String> envFiles) {

	static ComposeFlags of(DockerObject container) {
		List<String> byDefault = paths(container, "working_dir").map((folder) -> folder + "/.env").toList();
		return new ComposeFlags(paths(container, "config_files").toList(),
				paths(container, "environment_file").filter((path) -> !byDefault.contains(path)).toList());
	}

	/** Returns what compose reads without options in the folder of a deploy. */
	static ComposeFlags byDefault(DeployOptions deploy) {
		Stream<String> found = deploy.composeFiles()
			.stream()
			.filter((name) -> name.matches("(docker-)?compose(\\.override)?\\.ya?ml"));
		return new ComposeFlags(Stream.concat(Stream.of("compose.yaml"), found).toList(), List.of());
	}

	private static Stream<String> paths(DockerObject container, String label) {
		return Stream.of(container.label(Labels.PROJECT + "." + label).replace('\\', '/').split(",", -1))
			.filter((path) -> !path.isEmpty() && !path.equals("-"));
	}

	/** Returns the options that compose would need to read the files of a deploy. */
	List<String> findMissing(DeployOptions deploy) {
		// a file on standard input can have anything merged in
		if (this.composeFiles.isEmpty()) {
			return List.of();
		}
		List<String> missing = new ArrayList<>();
		boolean addsOverride = ProjectLayout.OVERRIDES.stream()
			.anyMatch((name) -> has(this.composeFiles, name) && !has(deploy.composeFiles(), name));
		if (addsOverride || !deploy.composeFiles().stream().allMatch((name) -> has(this.composeFiles, name))) {
			deploy.composeFiles().forEach((name) -> missing.add("--file " + name));
		}
		if (!deploy.envFiles().stream().allMatch((name) -> name.equals(".env") || has(this.envFiles, name))) {
			deploy.envFiles().forEach((name) -> missing.add("--env-file " + name));
		}
		else if (Boolean.TRUE.equals(deploy.outerEnvFile()) && this.envFiles.isEmpty()) {
			missing.add("--env-file");
		}
		return missing;
	}

	private static boolean has(List<String> paths, String name) {
		return paths.stream().anyMatch((path) -> ("/" + path).endsWith("/" + name));
	}

}
