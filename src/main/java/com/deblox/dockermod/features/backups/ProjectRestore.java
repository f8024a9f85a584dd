package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.docker.BackupTrailer;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Restores the compose project of a backup, once its data is restored.
 * <p>
 * A compose file cannot name an anonymous volume, but compose passes one on when it
 * replaces a container. So the restore first creates a placeholder that mounts the
 * volume. The placeholder has no image, and never runs.
 *
 * @param project the compose files, or {@code null} if the archive has none
 * @param containers the containers of the services
 */
record ProjectRestore(@Nullable SavedProject project, List<SavedContainer> containers, DataHost self,
		BackupFilter.Services services) {

	static final String PROJECT = "project";

	static final String CONTAINERS = "containers";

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
		String lack = lackOfSecrets(names, this.project.name());
		if (!names.isEmpty() && starts) {
			throw DataHost.refusal("Nothing was restored, because " + lack);
		}
		if (!names.isEmpty()) {
			warn.accept("The project cannot start yet, because " + lack + ".");
		}
	}

	static String lackOfSecrets(Collection<String> names, String project) {
		return "the cluster has no secret " + String.join(", ", names) + " for " + project
				+ ": set each with 'dockermod secret set -p " + project + " NAME'";
	}

	void checkStart() {
		if (this.project == null) {
			throw DataHost.refusal(
					"Nothing was restored, because the archive names no compose files. It is not of a project, an older version "
							+ "made it, or they were not all in the project's folder on its host: restore it with --folders in "
							+ "place of --start, and run 'docker compose up -d'");
		}
		this.services.projectBackups().checkStart(this.project);
	}

	/**
	 * Gives the project its new home, and what its start needs. A failure is only
	 * reported, because the data is whole, unless a placeholder is missing: its service
	 * would start empty. The same holds for a dump that is not loaded. No rollback takes
	 * the files back, so only the dumps, which need them, come later.
	 * @param written names the restored volumes and folders
	 * @return what starts it if the client has asked for that, and tells whether it runs
	 */
	BooleanSupplier prepare(boolean starts, RestoreJournal written, DumpRestore dumps, RequestContext context,
			Consumer<String> warn, Consumer<String> fail) {
		SavedProject project = this.project;
		if (project == null) {
			return () -> false;
		}
		List<String> volumes = written.volumes();
		List<String> placeholders = this.containers.stream()
			.filter((one) -> starts && one.anonymousVolumes().values().stream().anyMatch(volumes::contains))
			.map((one) -> this.self.client().create(one.name(), placeholder(project, one, volumes)))
			.toList();
		List<String> aboutFiles = new ArrayList<>();
		try {
			Map<String, String> images;
			try {
				images = starts ? provideImages(warn, fail) : Map.of();
			}
			finally {
				this.services.projectBackups().adopt(project, starts, warn.andThen(aboutFiles::add));
			}
			dumps.overlaps().forEach(fail.andThen(aboutFiles::add));
			load(project, dumps, images, context);
			return () -> starts && start(project, images, written, placeholders, context, warn, fail);
		}
		catch (EngineException | DaemonError ex) {
			if (!dumps.dumps().isEmpty()) {
				// an error has no warnings, and the files stay replaced
				throw DataHost.refusal(
						"The project " + project.name() + " is not restored, because its database would be incomplete. "
								+ aboutFiles.stream().map((note) -> note + " ").collect(Collectors.joining())
								+ ex.getMessage());
			}
			fail.accept(notRunning(project, ex.getMessage()));
			return () -> false;
		}
	}

	@Nullable SavedContainer containerOf(Dump dump) {
		return this.containers.stream().filter((one) -> one.name().equals(dump.container())).findFirst().orElse(null);
	}

	/** Starts the databases, and loads their dumps before any other service runs. */
	private void load(SavedProject project, DumpRestore dumps, Map<String, String> images, RequestContext context) {
		Map<Dump, SavedContainer> saved = new LinkedHashMap<>();
		dumps.dumps().forEach((dump) -> saved.put(dump, Objects.requireNonNull(containerOf(dump))));
		if (saved.isEmpty()) {
			return;
		}
		Set<String> services = saved.values().stream().map(SavedContainer::service).collect(Collectors.toSet());
		this.services.projectBackups()
			.startOnly(project, services, images, context, (rows) -> saved.forEach((dump, had) -> {
				ContainerSummary row = rows.stream()
					.filter((one) -> one.label(Labels.SERVICE).equals(had.service())
							&& one.label(Labels.NUMBER).equals(had.number()))
					.findFirst()
					.orElseThrow(() -> DataHost.refusal("The compose files do not start " + had.name()));
				dumps.load(dump, row.id(),
						this.services.hosts().open(ProjectCatalog.nodeOf(row), RequestContext.ofNode()));
			}));
	}

	private static String notRunning(SavedProject project, @Nullable String error) {
		return "The data is restored, but the project " + project.name() + " does not run. Fix this, and run "
				+ "'dockermod projects apply " + project.name() + "': " + error;
	}

	private Map<String, String> provideImages(Consumer<String> warn, Consumer<String> fail) {

		Map<String, String> images = new HashMap<>();
		for (SavedContainer container : this.containers) {
			if (!images.containsKey(container.service())) {
				String image = this.services.images().provide(container, this.self, fail);
				images.put(container.service(), image);
				if (!image.equals(container.image())) {
					warn.accept(container.image() + " is another image now than in the backup, so the service "
							+ container.service() + " gets " + image + ", until you apply the project again.");
				}
			}
		}
		return images;
	}

	private boolean start(SavedProject project, Map<String, String> images, RestoreJournal written,
			List<String> placeholders, RequestContext context, Consumer<String> warn, Consumer<String> fail) {
		try {
			this.services.projectBackups().start(project, images, context, warn);
			checkResult(project, written, placeholders, fail);
			return true;
		}
		catch (EngineException | DaemonError ex) {
			fail.accept(notRunning(project, ex.getMessage()));
			return false;
		}
	}

	private ObjectNode placeholder(SavedProject project, SavedContainer container, List<String> volumes) {
		List<Map<String, Object>> mounts = new ArrayList<>();
		container.anonymousVolumes().forEach((path, volume) -> {
			if (volumes.contains(volume)) {
				mounts.add(Map.of("Type", "volume", "Source", volume, "Target", path, "VolumeOptions",
						Map.of("NoCopy", true)));
			}
		});
		return JsonMapper.shared()
			.valueToTree(Map.of("Cmd", List.of("never-runs"), "HostConfig",
					Map.of("NetworkMode", "none", "Mounts", mounts), "Labels",
					Map.of(Labels.PROJECT, project.name(), Labels.SERVICE, container.service(), Labels.ONE_OFF, "False",
							Labels.NUMBER, container.number(), Labels.CONFIG_HASH, "restored", RequestId.LABEL,
							this.self.client().context().id().value())));
	}

	/**
	 * Reports the containers and volumes that the start has missed. The compose files
	 * lack the profiles and replicas that somebody chose on the command line.
	 */
	private void checkResult(SavedProject project, RestoreJournal written, List<String> placeholders,
			Consumer<String> fail) {
		List<ContainerSummary> rows = this.services.projectBackups()
			.containersOf(project)
			.stream()
			.filter((row) -> !placeholders.contains(row.id()))
			.toList();
		rows.forEach(
				(row) -> this.services.restoreCheck()
					.foldersElsewhere(row, ProjectCatalog.nodeOf(row))
					.filter((path) -> UnixPaths.isIn(path, written.folders()))
					.forEach((path) -> fail.accept(row.name() + " has started on " + ProjectCatalog.nodeOf(row)
							+ ", and its " + path + " is restored on " + this.self.name()
							+ ": change its affinities, or copy that folder.")));
		for (SavedContainer container : this.containers) {
			List<ContainerSummary> ofService = rows.stream()
				.filter((row) -> row.label(Labels.SERVICE).equals(container.service()))
				.toList();
			if (container.running()
					&& ofService.stream().noneMatch((row) -> row.label(Labels.NUMBER).equals(container.number()))) {
				fail.accept(container.name() + " ran at the time of the backup, and the compose files do not start it: "
						+ "set its profile in COMPOSE_PROFILES in .env, or its replicas in the file.");
			}
			container.anonymousVolumes().forEach((path, volume) -> {
				if (written.volumes().contains(volume) && !ofService.isEmpty()
						&& ofService.stream().flatMap(ContainerSummary::volumes).noneMatch(volume::equals)) {
					fail.accept("The service " + container.service() + " has not got its volume " + volume + " at "
							+ path + ": mount it by this name.");
				}
			});
		}
	}

}
