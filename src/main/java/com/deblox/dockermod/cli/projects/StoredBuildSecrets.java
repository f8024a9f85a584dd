package com.deblox.dockermod.cli.projects;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.formats.SecretPlaceholder;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Gives one build the secrets of the cluster that {@code build.secrets} names. Each value
 * is in a variable with a random name, so no build argument can use it, and no file has
 * it.
 */
final class StoredBuildSecrets {

	private final NodeClient node;

	private final LocalProject project;

	/** The values that the build gets, by the names of the secrets. */
	private final Map<String, String> values = new HashMap<>();

	StoredBuildSecrets(NodeClient node, LocalProject project) {
		this.node = node;
		this.project = project;
	}

	/**
	 * Returns the project with the values.
	 * @param model a model with the services to build
	 */
	LocalProject addTo(JsonNode model) {
		Map<String, String> variables = new HashMap<>();
		StringBuilder file = new StringBuilder();
		ComposeService.allOf(model)
			.flatMap((service) -> service.json().at("/build/secrets").valueStream())
			.map((use) -> use.path("source").asString(""))
			.distinct()
			.forEach((key) -> find(key, model.path("secrets").path(key)).ifPresent((value) -> {
				String variable = "DOCKERMOD_" + UUID.randomUUID().toString().replace("-", "");
				variables.put(variable, value);
				file.append("  ")
					.append(JsonNodeFactory.instance.stringNode(key))
					.append(": !override {environment: ")
					.append(variable)
					.append("}\n");
			}));
		return this.project.with(variables,
				file.isEmpty() ? null : LocalCompose.temporary(".yaml", "secrets:\n" + file));
	}

	/** A line of {@code .env} can put a secret into another variable. */
	private Optional<String> find(String key, JsonNode entry) {
		String variable = ComposeText.of(entry.path("environment"));
		if (entry.path("external").asBoolean(false)) {
			return Optional.of(fetch(entry.path("name").asString(key)));
		}
		if (variable.isEmpty() || this.project.stored().entries().isEmpty()) {
			return Optional.empty();
		}
		return Optional
			.ofNullable(this.project.compose()
				.evaluate(this.project.name(), this.project.envFiles(), List.of(variable))
				.get(variable))
			.filter(SecretPlaceholder.PATTERN.asPredicate())
			.map((text) -> SecretPlaceholder.PATTERN.matcher(text)
				.replaceAll((found) -> Matcher.quoteReplacement(fetch(found.group(1)))));
	}

	/**
	 * A token loses the line break that {@code echo} adds, and a key of several lines
	 * needs it.
	 */
	private String fetch(String name) {
		JsonNode entry = this.project.stored().entries().get(name);
		if (entry == null) {
			throw new CommandException(ExitStatus.FAILED, CliJson
				.printable("The cluster has no secret " + name + " for the build: run 'dockermod secret set -p "
						+ new ProjectName(this.project.stored().project().owner(), this.project.name()).asArguments()
						+ " " + name + "'"));
		}
		DockerPath path = DockerPath.of("cluster", "secrets", name, "build")
			.with("project", CliJson.text(entry, "project"));
		byte[] bytes = Base64.getDecoder()
			.decode(this.node
				.exchange("POST", path.with("owner", ProjectName.writeOwner(entry.path("owner").asString(""))), null)
				.path("data")
				.asString(""));
		String text = new String(bytes, StandardCharsets.UTF_8);
		if (text.indexOf('\0') >= 0 || !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
			throw new CommandException(ExitStatus.FAILED,
					"The secret " + name + " is no text in UTF-8, so a build cannot use it: store it in Base64");
		}
		this.values.put(name, text);
		return (text.lines().count() == 1) ? text.replaceFirst("\r?\n\\z", "") : text;
	}

	/** Hides the values in a line that the build has printed. */
	String conceal(String line) {
		return this.values.values()
			.stream()
			.flatMap(String::lines)
			.flatMap(SentOutput::withValue)
			.flatMap(SecretPlaceholder::linesToHide)
			.sorted(Comparator.comparingInt(String::length).reversed())
			.reduce(line, (rest, part) -> rest.replace(part, "***"));
	}

}
