package com.deblox.dockermod.features.deploys.containers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.DeployInputs;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.EnvReferences;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretStore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Compares a deployed container with the one that a client's compose would create. */
public record LostInputs(ProjectContainers containers, ProjectPlaces places, DeployHistory history,
		SecretStore secrets) implements DeployInputs {

	@Override
	public List<String> findLost(String container, CreateRequest replacement, RequestContext context) {
		ContainerDetails old = this.containers.client(context).find(container);
		if (old == null) {
			return List.of();
		}
		ProjectId project = this.places.projectOf(old);
		Optional<Deploy> last = this.history.of(project).stream().findFirst();
		Map<String, String> files = last.map(Deploy::files).orElse(Map.of());
		// a container loses its label when a client's compose supplies the values
		Stream<Secret> candidates = old.hasLabel(Labels.SECRETS) ? this.secrets.of(old) : this.secrets
			.of(project.owner(), project.name())
			.values()
			.stream()
			.filter((secret) -> files.values().stream().anyMatch((text) -> text.contains(secret.name().name())));
		// a user can write the id of any secret into a label
		List<Secret> own = candidates.filter((secret) -> context.caller().owns(secret.name().owner())).toList();
		JsonNode image = own.isEmpty() ? MissingNode.getInstance()
				: this.containers.client(context).findImageOf(old).config();
		return Stream.concat(
				compare(old, image, replacement, own, List.copyOf(DeployOptions.of(files).variables().values()))
					.stream(),
				last.stream()
					.flatMap((deploy) -> Stream.concat(lostValues(old, replacement, deploy),
							lostOptions(old, replacement, deploy))))
			.distinct()
			.toList();
	}

	/**
	 * Finds the places at which a variable would be empty, or fall back to its default.
	 */
	static Stream<String> lostValues(ContainerDetails old, CreateRequest replacement, Deploy deploy) {
		if (replacement.json().isMissingNode()) {
			return Stream.empty();
		}
		SpecTexts before = SpecTexts.allOf(old.config(), old.settings(), MissingNode.getInstance());
		SpecTexts after = SpecTexts.allOf(replacement.json(), replacement.settings(), MissingNode.getInstance());
		EnvReferences references = new EnvReferences(deploy.files());
		Map<String, String> ofShell = DeployOptions.of(deploy.files()).variables();
		List<String> values = Stream
			.concat(ofShell.values().stream(), references.valuesInEnvFiles(deploy.layout()).stream())
			.toList();
		Stream<SpecTexts> defaulted = ofShell.entrySet()
			.stream()
			.flatMap((variable) -> references.defaultsOf(variable.getKey())
				.map((fallback) -> before.defaultedIn(after, variable.getValue(), fallback)));
		return Stream.concat(Stream.of(before.emptiedIn(after, values)), defaulted).flatMap(SpecTexts::places);
	}

	/**
	 * Names the options of the deploy that compose lacks, if it wants other settings.
	 * Before a network changes, nothing tells which options it has.
	 */
	static Stream<String> lostOptions(ContainerDetails old, CreateRequest replacement, Deploy deploy) {
		DeployOptions options = DeployOptions.of(deploy.files());
		String hash = old.label(Labels.CONFIG_HASH);
		boolean hasThem = ComposeFlags.of(old).findMissing(options).isEmpty()
				|| deploy.described().services().values().stream().anyMatch((service) -> service.hash().equals(hash));
		List<String> missing = (replacement.json().isMissingNode() ? ComposeFlags.byDefault(options)
				: ComposeFlags.of(replacement))
			.findMissing(options);
		return (!hasThem || missing.isEmpty() || hash.equals(replacement.label(Labels.CONFIG_HASH))) ? Stream.empty()
				: Stream.of("the settings from " + String.join(" ", missing));
	}

	static List<String> compare(ContainerDetails old, JsonNode image, CreateRequest replacement, List<Secret> secrets,
			List<String> ofShell) {
		SpecTexts before = SpecTexts.of(old.config(), old.settings(), image);
		SpecTexts after = SpecTexts.of(replacement.json(), replacement.settings(), MissingNode.getInstance());
		List<String> values = Stream
			.concat(ofShell.stream(), secrets.stream().flatMap((secret) -> Stream.ofNullable(secret.text())))
			.toList();
		// before a network changes, the replacement is not known yet
		SpecTexts emptied = replacement.json().isMissingNode() ? before : before.emptiedIn(after, values);
		SpecTexts withoutShell = replacement.json().isMissingNode() ? new SpecTexts(ofShell.stream()
			.filter((value) -> !value.isEmpty())
			.flatMap((value) -> before.containing(value).stream())
			.toList()) : before.emptiedIn(after, ofShell);
		return Stream
			.of(secrets.stream()
				.filter((secret) -> old.hasLabel(Labels.SECRETS) ? !keeps(before.containing(secret.text()), after)
						: !emptied.containing(secret.text()).isEmpty())
				.map((secret) -> "the secret " + secret.name().name()), withoutShell.places(),
					lostFiles(old, replacement).map((mount) -> "the mount " + mount.target()))
			.flatMap(Function.identity())
			.toList();
	}

	/**
	 * Whether the client has supplied the value of a secret by itself. A spec does not
	 * show that for one that is only in a file.
	 */
	private static boolean keeps(List<SpecTexts.Text> uses, SpecTexts replacement) {
		return !uses.isEmpty() && replacement.texts().containsAll(uses);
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
