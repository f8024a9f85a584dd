package com.deblox.dockermod.cli.containers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The filters of {@code dockermod ps}. As in docker, a container must have all labels,
 * and one of the values of each other key. The node applies those that it knows.
 */
final class PsFilters implements Predicate<JsonNode> {

	private static final List<String> KEYS = List.of("node", "name", "id", "image", "ancestor", "status", "health",
			"exited", "label");

	private static final List<String> STATES = List.of("created", "running", "paused", "restarting", "removing",
			"exited", "dead");

	private static final List<String> HEALTH = List.of("starting", "healthy", "unhealthy", "none");

	private final Map<String, List<String>> values = new LinkedHashMap<>();

	private final Map<String, Predicate<JsonNode>> tests = new HashMap<>();

	PsFilters(List<String> filters) {
		for (String filter : filters) {
			int equals = filter.indexOf('=');
			String typed = (equals > 0) ? filter.substring(0, equals) : "";
			String key = typed.equals("state") ? "status" : typed;
			if (!KEYS.contains(key)) {
				throw wrong(filter, "use " + String.join("=, ", KEYS) + "=. 'docker ps' knows more filters");
			}
			if (key.equals("node") && this.values.containsKey(key)) {
				throw wrong(filter, "use node= only once");
			}
			String value = filter.substring(equals + 1);
			this.values.computeIfAbsent(key, (same) -> new ArrayList<>()).add(value);
			this.tests.merge(key, testOf(key, value, filter), Predicate::or);
		}
	}

	private static Predicate<JsonNode> testOf(String key, String value, String filter) {
		return switch (key) {
			case "name" -> hasName(value, filter);
			case "id" -> (container) -> container.path("containerId").asString("").startsWith(value);
			case "image" -> (container) -> container.path("image").asString("").contains(value);
			case "ancestor" -> (container) -> withTag(container.path("image").asString("")).equals(withTag(value));
			case "status" -> has("state", oneOf(STATES, value, filter));
			case "health" -> has("health", oneOf(HEALTH, value, filter));
			case "exited" -> {
				if (!value.matches("0|[1-9]\\d*")) {
					throw wrong(filter, "use an exit code, as in exited=137");
				}
				yield has("exitCode", value);
			}
			default -> (container) -> true;
		};
	}

	private static Predicate<JsonNode> has(String field, String value) {
		return (container) -> container.path(field).asString("none").equals(value);
	}

	private static String oneOf(List<String> allowed, String value, String filter) {
		if (!allowed.contains(value)) {
			throw wrong(filter, "use one of " + String.join(", ", allowed));
		}
		return value;
	}

	/** Docker takes a regular expression, and also tries the name with its slash. */
	private static Predicate<JsonNode> hasName(String value, String filter) {
		try {
			Predicate<String> matches = isPlain(value) ? (name) -> name.contains(value)
					: Pattern.compile(value).asPredicate();
			return (container) -> CliJson.texts(container, "names")
				.stream()
				.anyMatch((name) -> matches.test(name) || matches.test("/" + name));
		}
		catch (PatternSyntaxException ex) {
			throw wrong(filter, "use a part of a name, or a regular expression such as ^web$");
		}
	}

	private static boolean isPlain(String name) {
		return name.matches("[\\w.-]*");
	}

	private static String withTag(String image) {
		String name = image.replaceFirst("^(docker\\.io/)?(library/)?", "");
		return (name.lastIndexOf(':') > name.lastIndexOf('/')) ? name : name + ":latest";
	}

	private static CommandException wrong(String filter, String fix) {
		return new CommandException(ExitStatus.USAGE, "--filter is '" + filter + "': " + fix);
	}

	/** Whether a filter asks for containers that need not run. */
	boolean includesStopped() {
		return this.values.containsKey("status") || this.values.containsKey("exited");
	}

	DockerPath addTo(DockerPath path) {
		String name = single("name");
		DockerPath filtered = path.with("node", single("node"))
			.with("name", (name != null && isPlain(name)) ? name : null)
			.with("image", single("image"))
			.with("state", single("status"));
		for (String label : this.values.getOrDefault("label", List.of())) {
			filtered = filtered.with("label", label);
		}
		return filtered;
	}

	private @Nullable String single(String key) {
		List<String> given = this.values.getOrDefault(key, List.of());
		return (given.size() == 1) ? given.getFirst() : null;
	}

	@Override
	public boolean test(JsonNode container) {
		for (Predicate<JsonNode> test : this.tests.values()) {
			if (!test.test(container)) {
				return false;
			}
		}
		return true;
	}

}
