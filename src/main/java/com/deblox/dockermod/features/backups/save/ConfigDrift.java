package com.deblox.dockermod.features.backups.save;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.SecretPlaceholder;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.backups.databases.DatabasePaths;
import com.deblox.dockermod.features.compose.ComposeModel;

/**
 * Compares a container with its service in the compose files, from which a restore
 * creates it. {@code docker compose up} can have had other variables in its shell, or the
 * files were edited afterwards. The messages show no value of a variable.
 */
record ConfigDrift(ComposeModel model, ContainerDetails container) {

	Optional<String> describe() {
		ComposeService service = this.model.service(this.container.label(Labels.SERVICE));
		String differences = Stream.concat(variables(service), mounts(service))
			.sorted()
			.collect(Collectors.joining(", "));
		return (differences.isEmpty() || !service.exists()) ? Optional.empty() : Optional.of("The service "
				+ this.container.label(Labels.SERVICE) + " ran with other settings than its compose files have ("
				+ differences
				+ "), and a restore has only the files: write the right values into them or into .env, and deploy the project.");
	}

	/**
	 * The node takes the rules of the placement, such as {@code constraint:node}, out of
	 * the variables.
	 */
	private Stream<String> variables(ComposeService service) {
		Map<String, String> had = new HashMap<>();
		new CreateRequest(this.container.config()).env()
			.stream()
			.map((entry) -> entry.split("=", 2))
			.filter((entry) -> entry.length > 1)
			.forEach((entry) -> had.put(entry[0], entry[1]));
		return service.environment()
			.entrySet()
			.stream()
			.filter((wanted) -> !wanted.getKey().contains(":")
					&& differs(wanted.getValue(), had.getOrDefault(wanted.getKey(), "")))
			.map((wanted) -> "the variable " + wanted.getKey());
	}

	private static boolean differs(String wanted, String value) {
		return !wanted.equals(value) && SecretPlaceholder.namesIn(wanted).findAny().isEmpty();
	}

	/** Only the mounts that can have data count, and not those of configs and secrets. */
	private Stream<String> mounts(ComposeService service) {
		Map<String, String> sources = new HashMap<>();
		for (ComposeMount mount : service.mounts().toList()) {
			String source = mount.source();
			sources.put(mount.destination(),
					source.startsWith("/") ? UnixPaths.clean(source) : this.model.volume(source).name());
		}
		return this.container.mounts()
			.filter((mount) -> DatabasePaths.isStorage(mount) && !DockerFormat.isId(mount.name())
					&& !FileVolume.isName(mount.name()))
			.filter((mount) -> sources.containsKey(mount.destination()) || !service.has("volumes_from"))
			.filter((mount) -> !UnixPaths.clean(mount.sourceInSpec()).equals(sources.get(mount.destination())))
			.map((mount) -> "the mount of " + mount.sourceInSpec());
	}

}
