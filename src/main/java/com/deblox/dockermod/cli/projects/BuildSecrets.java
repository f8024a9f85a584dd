package com.deblox.dockermod.cli.projects;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.formats.SecretPlaceholder;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the variables that only hold the secrets of builds on this machine. */
final class BuildSecrets {

	/** Those of the project, and of each task. */
	private final List<ComposeSources> models = new ArrayList<>();

	/** The variables of the shell that are not sent. */
	private final Set<String> withheld = new TreeSet<>();

	/** Returns the variables of a model that the node needs. */
	Map<String, String> add(ComposeSources sources) {
		Map<String, String> variables = new TreeMap<>(sources.variables());
		this.models.add(sources);
		variables.entrySet()
			.stream()
			.filter((each) -> sources.isOnlyForBuilds(each.getKey())
					&& !SecretPlaceholder.PATTERN.matcher(each.getValue()).matches())
			.map(Map.Entry::getKey)
			.toList()
			.forEach((name) -> {
				this.withheld.add(name);
				variables.remove(name);
			});
		return variables;
	}

	/** The node's compose wants a value for each secret. */
	void addEmptyTo(ObjectNode variables, Set<String> except) {
		this.withheld.stream()
			.filter((name) -> !except.contains(name))
			.forEach((name) -> variables.putIfAbsent(name, variables.stringNode("")));
	}

	/**
	 * Empties the values in an env file of a request, and warns of those that stay.
	 * @param mayChange {@code false} if a folder of the host or a container gets the file
	 */
	void removeFrom(ObjectNode files, String file, boolean mayChange, Consumer<String> warn) {
		this.models.stream()
			.flatMap(ComposeSources::buildSecrets)
			.distinct()
			.filter((name) -> this.models.stream()
				.allMatch((model) -> model.isOnlyForBuilds(name) && !model.isInEnvironment(name)))
			.forEach((name) -> {
				if (mayChange && files.has(file)) {
					files.put(file, withoutValue(files.path(file).asString(""), name));
				}
				if (hasValue(files.path(file).asString(""), name)) {
					warn.accept("Warning: The cluster stores " + file + " with the build secret " + name
							+ ": set that only in your shell, or give the secret a 'file'.");
				}
			});
	}

	/** A value of several lines stays, because only compose can tell where it ends. */
	static String withoutValue(String text, String name) {
		return text.replaceAll(startOf(name) + "[ \\t]*(?:'[^'\\\\\\n]*'|\"[^\"\\\\\\n]*\"|[^'\"\\s]).*", "$1");
	}

	static boolean hasValue(String text, String name) {
		return Pattern.compile(startOf(name) + "[ \\t]*\\S").matcher(text).find();
	}

	private static String startOf(String name) {
		return "(?m)^(\\uFEFF?[ \\t]*(?:export[ \\t]+)?" + Pattern.quote(name) + "[ \\t]*[=:])";
	}

}
