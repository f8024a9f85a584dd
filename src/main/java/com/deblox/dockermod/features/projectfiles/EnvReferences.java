package com.deblox.dockermod.features.projectfiles;

import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * The env files and variables that compose files name. The {@link ComposeModel} has only
 * their values, and no trace of those that compose has not found.
 */
public final class EnvReferences {

	private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([A-Za-z_]\\w*)");

	private static final Pattern REQUIRED = Pattern.compile("\\$\\{([A-Za-z_]\\w*):?\\?");

	private static final Pattern ASSIGNMENT = Pattern.compile("(?m)^[\\ufeff \\t]*(?:export +)?(\\w+) *[=:]");

	private static final Pattern PLAIN_VALUE = Pattern.compile(ASSIGNMENT.pattern() + " *+([\"']?)(.*?)\\2(?: #.*)?$");

	private static final Pattern NO_VALUE = Pattern.compile("(?m)[ \\t]*+(\"\"|'')?[ \\t]*+$");

	private final Map<String, String> files;

	private final Set<String> envFiles = new TreeSet<>();

	private final Set<String> variables = new TreeSet<>();

	private final Set<String> required = new TreeSet<>();

	/** The visited nodes, because YAML aliases share nodes and can form a cycle. */
	private final Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());

	public EnvReferences(Map<String, String> files) {
		this.files = files;
		files.forEach((name, text) -> {
			if (name.matches(".*\\.ya?ml")) {
				read(name, text);
			}
		});
	}

	private void read(String file, String text) {
		LoaderOptions options = new LoaderOptions();
		options.setMaxAliasesForCollections(ProjectDraft.MOST_BYTES);
		options.setTagInspector((tag) -> true);
		try {
			// this builds a tree of strings, and no objects
			for (Node document : new Yaml(options).composeAll(new StringReader(text))) {
				// skip other YAML files, whose variables belong to the program that reads
				// them
				if (document instanceof MappingNode top && top.getValue()
					.stream()
					.anyMatch((entry) -> Set.of("services", "include").contains(keyOf(entry)))) {
					visit(file, document);
				}
			}
		}
		catch (RuntimeException ex) {
			// compose reports the error if it reads this file; the parser also throws
			// other exceptions than YAMLException
		}
	}

	/** Uses no recursion, because a chain of aliases can be deeper than the stack. */
	private void visit(String file, Node document) {
		Deque<Value> waiting = new ArrayDeque<>(List.of(Value.root(document)));
		while (!waiting.isEmpty()) {
			Value value = waiting.pop();
			if (value.node() instanceof ScalarNode scalar) {
				readScalar(file, scalar.getValue(), value.isEnvFile());
			}
			else if (value.node() instanceof SequenceNode list && this.seen.add(list)) {
				list.getValue().reversed().forEach((item) -> waiting.push(new Value(item, value.isEnvFile())));
			}
			else if (value.node() instanceof MappingNode map && this.seen.add(map)) {
				List<String> keys = value.isEnvFile() ? List.of("path") : List.of("env_file", "label_file");
				map.getValue()
					.reversed()
					.forEach((entry) -> waiting.push(new Value(entry.getValueNode(), keys.contains(keyOf(entry)))));
			}
		}
	}

	private void readScalar(String file, String text, boolean isEnvFile) {
		VARIABLE.matcher(text.replace("$$", "")).results().forEach((found) -> this.variables.add(found.group(1)));
		REQUIRED.matcher(text.replace("$$", "")).results().forEach((found) -> this.required.add(found.group(1)));
		if (isEnvFile && text.matches("[ -#%-~]+")) {
			this.envFiles.add(Path.of(file).resolveSibling(text).normalize().toString());
		}
	}

	private static String keyOf(NodeTuple entry) {
		return (entry.getKeyNode() instanceof ScalarNode key) ? key.getValue() : "";
	}

	/**
	 * Returns the paths under {@code env_file} and {@code label_file}, relative to the
	 * folder of the project.
	 */
	public Set<String> envFiles() {
		return this.envFiles;
	}

	/** Returns those of these files that set a variable. */
	public Stream<String> envFilesWith(String variable) {
		return this.envFiles.stream()
			.filter((file) -> ASSIGNMENT.matcher(this.files.getOrDefault(file, ""))
				.results()
				.anyMatch((found) -> found.group(1).equals(variable)));
	}

	/** Returns the variables that the files use, and that have a value. */
	public Set<String> assignedVariables(ProjectLayout layout) {
		Set<String> assigned = new TreeSet<>(this.variables);
		assigned.removeAll(emptyVariables(layout));
		return assigned;
	}

	/**
	 * Returns the variables that the files use, and that are unset or empty, as a secret
	 * that CI lacks is.
	 */
	public Set<String> emptyVariables(ProjectLayout layout) {
		DeployOptions options = DeployOptions.of(this.files);
		Map<String, Boolean> isEmpty = new HashMap<>();
		for (String text : envTexts(layout)) {
			ASSIGNMENT.matcher(text)
				.results()
				.forEach((found) -> isEmpty.put(found.group(1),
						NO_VALUE.matcher(text).region(found.end(), text.length()).lookingAt()));
		}
		options.variables().forEach((name, value) -> isEmpty.put(name, value.isEmpty()));
		Set<String> empty = unsetVariables(layout);
		this.variables.stream().filter((name) -> isEmpty.getOrDefault(name, false)).forEach(empty::add);
		return empty;
	}

	/** Returns the values of the used variables that the env files spell in one line. */
	public List<String> valuesInEnvFiles(ProjectLayout layout) {
		return envTexts(layout).stream()
			.flatMap((text) -> PLAIN_VALUE.matcher(text).results())
			.filter((found) -> this.variables.contains(found.group(1)))
			.map((found) -> found.group(3).strip())
			.toList();
	}

	/** Returns what the files put in the place of a variable that is not set. */
	public Stream<String> defaultsOf(String variable) {
		Pattern use = Pattern.compile("\\$\\{" + Pattern.quote(variable) + ":?-([^}$]+)}");
		return this.files.values()
			.stream()
			.flatMap((text) -> use.matcher(text).results())
			.map((found) -> found.group(1))
			.distinct();
	}

	/** Whether the files for the variables of the compose files set one. */
	public boolean isInEnvFile(String variable, ProjectLayout layout) {
		return assignments(layout).anyMatch(variable::equals);
	}

	private Stream<String> assignments(ProjectLayout layout) {
		return envTexts(layout).stream()
			.flatMap((text) -> ASSIGNMENT.matcher(text).results())
			.map((found) -> found.group(1));
	}

	/**
	 * Returns an env file in which some variables have other names, so that they do not
	 * count.
	 */
	public static String without(String text, Set<String> variables) {
		return ASSIGNMENT.matcher(text)
			.replaceAll((found) -> variables.contains(found.group(1)) ? "DOCKERMOD_UNUSED=" : "$0");
	}

	private List<String> envTexts(ProjectLayout layout) {
		List<String> named = layout.hasFilesOnHost() ? layout.envFiles() : DeployOptions.of(this.files).envFiles();
		return (named.isEmpty() ? List.of(".env") : named).stream()
			.map((file) -> this.files.getOrDefault(file, ""))
			.toList();
	}

	/** Returns the variables that only a shell could set. */
	public Set<String> unsetVariables(ProjectLayout layout) {
		Set<String> unset = new TreeSet<>(this.variables);
		unset.removeAll(Set.of("PWD", "COMPOSE_PROJECT_NAME"));
		DeployOptions options = DeployOptions.of(this.files);
		unset.removeAll(options.variables().keySet());
		assignments(layout).forEach(unset::remove);
		return unset;
	}

	/** Returns the unset variables without which compose refuses the files. */
	public Set<String> missingVariables(ProjectLayout layout) {
		Set<String> missing = unsetVariables(layout);
		missing.retainAll(this.required);
		return missing;
	}

	private record Value(Node node, boolean isEnvFile) {

		static Value root(Node document) {
			return new Value(document, false);
		}

	}

}
