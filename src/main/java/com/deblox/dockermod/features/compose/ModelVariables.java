package com.deblox.dockermod.features.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.SecretPlaceholder;
import com.deblox.dockermod.base.formats.StoredEnvFile;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.EnvReferences;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.secrets.Secret;
import tools.jackson.databind.JsonNode;

/**
 * Gives compose the variables of a project: those of the cluster, of the client's shell,
 * and of the env files, in this order of priority.
 */
record ModelVariables(Workspace workspace, ProjectLayout layout, Map<String, String> files, DeployOptions options,
		Map<String, Secret> secrets, boolean toleratesMissingSecrets) {

	private static final Pattern RAW = Pattern.compile("\\bformat\\W+raw\\b");

	/**
	 * Whether an import has taken the place of a line that does not have the real value.
	 */
	boolean replacesSample(String name) {
		Secret secret = this.secrets.get(name);
		return secret != null && secret.envFiles().stream().anyMatch(this.files::containsKey)
				&& secret.envFiles()
					.stream()
					.noneMatch((file) -> this.files.getOrDefault(file, "").contains(String.valueOf(secret.text())));
	}

	/**
	 * Describes each of the project's own values in whose place a service gets the line
	 * of an env file.
	 * @param model the model as compose has read it
	 */
	Stream<String> describeBypassed(JsonNode model, String project) {
		EnvReferences references = new EnvReferences(this.files);
		return storedVariables().entrySet()
			.stream()
			.filter((stored) -> !Objects.requireNonNull(this.secrets.get(stored.getKey())).name().project().isEmpty())
			.flatMap((stored) -> references.envFilesWith(stored.getKey())
				.limit(1)
				.flatMap((file) -> ComposeService.allOf(model)
					.filter((service) -> !service.environment()
						.getOrDefault(stored.getKey(), stored.getValue())
						.contains(stored.getValue())
							&& this.files.getOrDefault(file, "")
								.contains(service.environment().getOrDefault(stored.getKey(), "")))
					.limit(1)
					.map((service) -> "The service " + service.name() + " gets " + stored.getKey() + " from " + file
							+ ", and not the value in the cluster: set that again with 'dockermod secret set -p "
							+ project + " " + stored.getKey() + " --into " + file + "', or remove it there.")));
	}

	/**
	 * The lines of the cluster follow those that the project has itself, and so count.
	 */
	void writeStoredEnvFiles() throws IOException {
		Map<String, StringBuilder> texts = new TreeMap<>();
		// the format raw knows no quotes, and takes the variable for a bare name. Compose
		// 2.26 would prefer an earlier env file to that
		boolean mayBeRaw = this.files.values().stream().anyMatch(RAW.asPredicate());
		storedVariables().forEach(
				(name, value) -> Objects.requireNonNull(this.secrets.get(name))
					.envFiles()
					.forEach(
							(file) -> texts
								.computeIfAbsent(file,
										(same) -> new StringBuilder(this.files.getOrDefault(file,
												this.options.outside().getOrDefault(file, "")) + "\n"))
								.append(mayBeRaw ? name + "\n" : StoredEnvFile.textOf(Map.of(name, value)))));
		for (Map.Entry<String, StringBuilder> file : texts.entrySet()) {
			this.workspace.write(this.layout.folder(), Map.of(file.getKey(), file.getValue().toString()));
		}
	}

	private Map<String, String> storedVariables() {
		Map<String, String> variables = new TreeMap<>(SecretPlaceholder.variables(this.secrets.keySet()));
		this.secrets.forEach(
				(name, secret) -> Optional.ofNullable(secret.shown()).ifPresent((value) -> variables.put(name, value)));
		return variables;
	}

	/** As in compose, the profiles of the command line take priority. */
	Stream<String> profiles() {
		Secret stored = this.secrets.get(SecretPlaceholder.PROFILES);
		return (stored == null || !this.options.profiles().isEmpty()) ? this.options.profiles().stream()
				: Stream.of(String.valueOf(stored.text()).split(",", -1))
					.map(String::strip)
					.filter((name) -> !name.isEmpty());
	}

	/**
	 * Returns the env files for compose. The variables of the shell come first, so that
	 * the other files can use them, and again last, so that these cannot override them.
	 */
	List<String> envFiles() throws IOException {
		List<String> names = new ArrayList<>(
				this.layout.hasFilesOnHost() ? this.layout.envFiles() : this.options.envFiles());
		Map<String, String> variables = new TreeMap<>(this.options.variables());
		if (this.toleratesMissingSecrets) {
			variables.putAll(SecretPlaceholder.variables(new EnvReferences(this.files).missingVariables(this.layout)));
		}
		variables.putAll(storedVariables());
		if (!variables.isEmpty()) {
			String shell = Files
				.writeString(this.workspace.root().resolve("shell.env"),
						this.workspace.redirected(StoredEnvFile.textOf(variables)))
				.toString();
			if (names.isEmpty() && this.files.containsKey(".env")) {
				names.add(".env");
			}
			for (int i = 0; i < names.size(); i++) {
				// in compose, the shell also takes priority where one line of a file uses
				// another
				String text = this.files.getOrDefault(names.get(i), "");
				String rest = EnvReferences.without(text, variables.keySet());
				if (!rest.equals(text)) {
					names.set(i, names.get(i) + "~");
					this.workspace.write(this.layout.folder(), Map.of(names.get(i), rest));
				}
			}
			names.addFirst(shell);
			names.addLast(shell);
		}
		return names;
	}

	/** Leaves out the texts, which can hold secrets. */
	@Override
	public String toString() {
		return "ModelVariables" + this.secrets.keySet();
	}

}
