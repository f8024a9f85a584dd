package com.deblox.dockermod.features.deploys.containers;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.core.projects.DeployInputs;
import com.deblox.dockermod.features.compose.ModelSecrets;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Compares a deployed container with the one that a client's compose would create. */
public record LostInputs(ProjectContainers containers, ProjectPlaces places, DeployHistory history,
		SecretStore secrets) implements DeployInputs {

	@Override
	public List<String> findLost(String container, CreateRequest replacement, RequestContext context) {
		ContainerDetails old = this.containers.client(context).find(container);
		if (old == null) {
			return List.of();
		}
		// a user can write the id of any secret into a label
		List<Secret> own = this.secrets.of(old)
			.filter((secret) -> context.caller().owns(secret.name().owner()))
			.toList();
		List<String> ofShell = this.history.of(this.places.projectOf(old))
			.stream()
			.limit(1)
			.flatMap((deploy) -> DeployOptions.of(deploy.files()).variables().values().stream())
			.toList();
		return compare(old, replacement, own, ofShell);
	}

	static List<String> compare(ContainerDetails old, CreateRequest replacement, List<Secret> secrets,
			List<String> ofShell) {
		return Stream
			.of(secrets.stream()
				.filter((secret) -> !keeps(secret.text(), old, replacement))
				.map((secret) -> "the secret " + secret.name().name()),
					emptiedVariables(old, replacement, ofShell).map((name) -> "the value of " + name),
					lostFiles(old, replacement).map((mount) -> "the mount " + mount.target()))
			.flatMap(Function.identity())
			.toList();
	}

	/**
	 * Whether the client has supplied the value of a secret by itself. A spec does not
	 * show that for one that is only in a file.
	 */
	private static boolean keeps(@Nullable String value, ContainerDetails old, CreateRequest replacement) {
		List<String> uses = texts(old.config(), old.settings())
			.filter((text) -> value != null && text.contains(value) && !text.startsWith(ModelSecrets.SALT + "="))
			.toList();
		return !uses.isEmpty() && texts(replacement.json(), replacement.settings()).toList().containsAll(uses);
	}

	private static Stream<String> texts(JsonNode config, HostConfig settings) {
		return Stream
			.of(config.path("Env"), config.path("Cmd"), config.path("Entrypoint"), config.at("/Healthcheck/Test"),
					settings.json().at("/LogConfig/Config"))
			.flatMap(JsonNode::valueStream)
			.map((text) -> text.asString(""));
	}

	/**
	 * Another value is an ordinary change, and so is a variable that the file has lost.
	 */
	private static Stream<String> emptiedVariables(ContainerDetails old, CreateRequest replacement,
			List<String> ofShell) {
		Set<String> wanted = Set.copyOf(replacement.env());
		return new CreateRequest(old.config()).env()
			.stream()
			.map((entry) -> entry.split("=", 2))
			.filter((parts) -> parts.length == 2 && !parts[1].isEmpty() && ofShell.contains(parts[1]))
			.map((parts) -> parts[0])
			.filter((name) -> wanted.contains(name) || wanted.contains(name + "="));
	}

	private static Stream<MountRequest> lostFiles(ContainerDetails old, CreateRequest replacement) {
		List<MountRequest> wanted = replacement.settings().mounts();
		return old.settings()
			.mounts()
			.stream()
			.filter((mount) -> !mount.subpath().isEmpty()
					&& (FileVolume.isName(mount.source()) || mount.source().endsWith("_" + FileVolumes.WRITTEN)))
			.filter((mount) -> wanted.stream()
				.noneMatch(
						(other) -> other.source().equals(mount.source()) && other.subpath().equals(mount.subpath())));
	}

}
