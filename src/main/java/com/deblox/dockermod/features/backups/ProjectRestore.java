package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The compose project that the manifest of a backup describes.
 *
 * @param project the compose files, or {@code null} if the archive has none
 * @param containers the containers of the services
 */
record ProjectRestore(@Nullable SavedProject project, List<SavedContainer> containers, DataHost self,
		BackupFilter.Services services) {

	static final String PROJECT = "project";

	static final String CONTAINERS = "containers";

	/**
	 * The field with the random ids of the secrets' versions, which say nothing about
	 * their values.
	 */
	static final String SECRET_VERSIONS = "secretVersions";

	private static final String OLD_VALUE = "For a nightly backup, 'dockermod backups secret' prints the old value";

	static ProjectRestore of(JsonNode manifest, DataHost self, BackupFilter.Services services) {
		JsonMapper mapper = JsonMapper.shared()
			.rebuild()
			.enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
			.build();
		try {
			return new ProjectRestore(
					manifest.has(PROJECT) ? mapper.treeToValue(manifest.path(PROJECT), SavedProject.class) : null,
					manifest.path(CONTAINERS)
						.valueStream()
						.map((container) -> mapper.treeToValue(container, SavedContainer.class))
						.filter((container) -> !container.service().isEmpty())
						.toList(),
					self, services);
		}
		catch (JacksonException ex) {
			// Hide the parser's message, because it could quote secrets.
			throw BadRequests
				.badRequest("The manifest.json describes its project in an unknown form: send a backup of DockerMod");
		}
	}

	/** Returns what a restore of some volumes holds, which is at least its subject. */
	List<HoldScope> scopes(JsonNode manifest, List<VolumeDetails> volumes) {
		List<HoldScope> scopes = new ArrayList<>();
		if (this.project != null) {
			scopes.add(HoldScope.project(this.project.owner(), this.project.name(), HoldScope.ANYWHERE));
		}
		volumes.stream()
			.flatMap((volume) -> this.services.scopes().of(this.self.name(), volume))
			.forEach((one) -> scopes.add(new HoldScope(one.type(), one.owner(), one.name(), HoldScope.ANYWHERE)));
		if (scopes.isEmpty()) {
			String name = manifest.path("name").asString("");
			scopes.add(manifest.path("kind").asString("").equals(MoveOrder.PROJECT)
					? HoldScope.project("", name, HoldScope.ANYWHERE)
					: HoldScope.container("", name, this.self.name()));
		}
		return scopes;
	}

	/** Whether a folder of the archive has the compose files. */
	boolean liesIn(String folder) {
		return this.project != null && this.project.layout().hasFilesOnHost()
				&& UnixPaths.isIn(this.project.layout().folder(), List.of(folder));
	}

	/** Takes the blobs of the project out of the archive that a helper has unpacked. */
	void storeSnapshots(JsonNode manifest, HelperContainer helper) {
		if (this.project != null && manifest.path("format").asInt(0) >= BackupTrailer.WITH_SNAPSHOTS) {
			try (InputStream blobs = helper.open(List.of(), "blobs")) {
				this.services.snapshots().store(this.project.owner(), blobs);
			}
			catch (IOException ex) {
				throw EngineException.brokeOff(this.self.name(), ex);
			}
		}
	}

	/**
	 * Names the secrets that the project has used, and that the cluster lacks. A backup
	 * has no value of one.
	 */
	void checkSecrets(JsonNode manifest, boolean starts, Consumer<String> warn) {
		if (this.project == null) {
			return;
		}
		Set<String> names = new TreeSet<>(DockerFormat.texts(manifest.path(BackupPlan.SECRETS)));
		names.removeAll(this.services.secrets().of(this.project.owner(), this.project.name()).keySet());
		warnOfNewSecrets(manifest, warn);
		String lack = lackOfSecrets(names, this.project.name());
		if (!names.isEmpty() && starts) {
			throw RestoreCheck.refusal(lack);
		}
		if (!names.isEmpty()) {
			warn.accept("The project cannot start yet, because " + lack + ".");
		}
	}

	void warnOfNewSecrets(JsonNode manifest, Consumer<String> warn) {
		SavedProject saved = Objects.requireNonNull(this.project);
		List<String> names = DockerFormat.texts(manifest.path(BackupPlan.SECRETS));
		Map<String, Secret> current = this.services.secrets().of(saved.owner(), saved.name());
		List<String> versions = DockerFormat.texts(manifest.path(SECRET_VERSIONS));
		current.forEach((name, secret) -> {
			if (names.contains(name) && !versions.isEmpty() && !versions.contains(secret.id())) {
				warn.accept("The secret " + name
						+ " was set after the backup. If it is a password that the restored data has, too, that still has the old one: change it there, or set the old value again. "
						+ OLD_VALUE + ".");
			}
		});
	}

	static String lackOfSecrets(Collection<String> names, String project) {
		return "the cluster has no secret " + String.join(", ", names) + " for " + project
				+ ": set each with 'dockermod secret set -p " + project + " NAME'. " + OLD_VALUE;
	}

	@Nullable SavedContainer containerOf(SavedDump dump) {
		return this.containers.stream().filter((one) -> one.name().equals(dump.container())).findFirst().orElse(null);
	}

	/** Adds a secret that a container has to a manifest. */
	static void note(Secret secret, ObjectNode manifest) {
		manifest.withArrayProperty(BackupPlan.SECRETS).add(secret.name().name());
		manifest.withArrayProperty(SECRET_VERSIONS).add(secret.id());
	}

}
