package com.deblox.dockermod.features.compose;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.projectfiles.EnvReferences;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.fuzz.FuzzTarget;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No text of a compose file or of {@code .env} breaks the search for variables, and no
 * label of a container breaks the reading of its project. The name of a file is refused,
 * or stays inside the folder of the project.
 */
class ComposeFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) {
		String text = text(input);
		if (ProjectDraft.isName(text)) {
			assertThat(Path.of("/p").resolve(text).normalize()).hasToString("/p/" + text);
		}
		checkLabels("/" + text, "compose.yaml");
		checkLabels("/p/a", text);
		ProjectLayout layout = ProjectLayout.of("/p");
		EnvReferences references = new EnvReferences(Map.of("compose.yaml", text, ".env", text));
		Set<String> unset = references.unsetVariables(layout);
		assertThat(unset)
			.allMatch((name) -> name.matches("[A-Za-z_]\\w*") && !("\n" + text).contains("\n" + name + "="));
		assertThat(references.envFiles()).noneMatch((file) -> file.contains("$"));
		return !unset.isEmpty() || ProjectDraft.isName(text);
	}

	private static void checkLabels(String folder, String files) {
		ProjectLayout layout = ProjectLayout.ofLabels(JsonMapper.shared()
			.createObjectNode()
			.put(Labels.PROJECT + ".working_dir", folder)
			.put(Labels.PROJECT + ".config_files", files));
		if (layout != null) {
			assertThat(layout.folder()).startsWith("/").doesNotContain("/../", "//");
			assertThat(layout.composeFiles()).noneMatch((file) -> file.startsWith("/") || file.contains("\0"));
		}
		if (layout != null && (folder + files).matches("[ -+.-~]+") && !files.isEmpty()) {
			Path base = Path.of(folder).normalize();
			assertThat(layout.composeFiles())
				.containsExactly(base.relativize(base.resolve(files).normalize()).toString());
		}
	}

	@Override
	protected List<byte[]> samples() {
		return utf8(
				"services:\n  web: &a\n    image: \"web:${TAG:-1}\"\n    env_file: [a.env, {path: ../b}]\n  db: *a\n",
				"include: [$A, '$$B']\n---\nservices: |\n  $C\n", "\ufeffexport A=1\nB: 2", "conf/.env", "/p/b/../c",
				aliasChain());
	}

	/** Each list holds the one before it, and is first visited through an alias. */
	private static String aliasChain() {
		return IntStream.range(1, 5000)
			.mapToObj((i) -> "&a%d [*a%d]".formatted(i, i - 1))
			.collect(Collectors.joining(",", "? [&a0 [$A],", "]\n: x\nservices: *a4999"));
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("a", ".", "..", "/", "\\", " ", "-", "\n", "\0", "~", ",", "$", "${", "[", "{", ": ", "? ", "&a ",
				"*a", "!!a ", "!<%", "\\U", "F", "\\x", "%YAML ", "9", "😀");
	}

}
