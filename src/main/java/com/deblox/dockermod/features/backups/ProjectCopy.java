package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.docker.MountFeature;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.features.compose.IsolatedModel;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the backup of a project into that of a copy with another name, which the usual
 * restore then starts. The copy's folders lie in a volume, so it writes no path of the
 * host, and goes with its volumes.
 */
final class ProjectCopy implements IsolatedModel.Sources {

	/** The compose file of a copy. */
	private static final String FILE = "compose.copy.yaml";

	private final JsonNode saved;

	private final SavedProject original;

	private final RestoreSelection choice;

	private final BackupFilter.Services services;

	private final String name;

	private final ProjectLayout layout;

	private final ObjectNode manifest;

	/** The volumes of the copy, by their trees in the archive. */
	private final Map<String, String> volumes = new LinkedHashMap<>();

	/** The trees of its dumps, by their trees in the archive. */
	private final Map<String, String> dumps = new LinkedHashMap<>();

	private final List<String> warnings = new ArrayList<>();

	private ProjectCopy(JsonNode saved, SavedProject original, RestoreSelection choice,
			BackupFilter.Services services) {
		this.saved = saved;
		this.original = original;
		this.choice = choice;
		this.services = services;
		this.name = Objects.requireNonNull(choice.copy());
		this.layout = services.projectBackups().layoutOfCopy(this.name, original.owner(), FILE);
		this.manifest = ((ObjectNode) saved).deepCopy()
			.retain("format", "kind", "errors", BackupTrailer.DRIFT, ImageFiles.FIELD);
	}

	/** Plans the copy, and changes nothing. */
	static ProjectCopy of(JsonNode saved, ProjectRestore restore, RestoreSelection choice, RequestContext context) {
		SavedProject original = restore.project();
		// only the nodes can remove all of a copy that a user owns
		if (original == null || (!original.owner().isEmpty() && !isNightly(choice))
				|| original.name().equals(choice.copy())) {
			throw DataHost.refusal("Nothing was restored, because " + ((original == null)
					? "only the backup of a project with its compose files can start under another name"
					: original.owner().isEmpty() ? "the copy needs another name than " + original.name()
							: "the files of " + original.owner()
									+ " must not start with the rights of an administrator"));
		}
		MoveOrder.checkMatched(choice.leave()
			.stream()
			.filter((left) -> !BackupTrailer.matches(saved, left)
					&& !saved.path("mounts").findValuesAsString("source").contains(left))
			.toList(), "the archive");
		if (!restore.services()
			.resources()
			.nodes(ResourceEntry.Kind.VOLUME, choice.copy() + "_" + IsolatedModel.FOLDERS)
			.isEmpty()) {
			throw DataHost.refusal("Nothing was restored, because there is a copy " + choice.copy()
					+ " already: remove it with 'docker compose -p " + choice.copy()
					+ " down --volumes', or choose another name");
		}
		ProjectCopy copy = new ProjectCopy(saved, original, choice, restore.services());
		Map<String, Secret> secrets = new HashMap<>(copy.services.secrets().of(original.owner(), original.name()));
		secrets.putAll(copy.services.secrets().of(original.owner(), copy.name));
		// without its placeholder, compose would read a missing secret as an empty
		// variable
		List<String> missing = DockerFormat.texts(saved.path(BackupPlan.SECRETS))
			.stream()
			.filter((secret) -> !secrets.containsKey(secret))
			.toList();
		if (!missing.isEmpty()) {
			throw DataHost.refusal("Nothing was restored, because " + ProjectRestore.lackOfSecrets(missing, copy.name));
		}
		copy.describe(
				new IsolatedModel(
						copy.services.projectBackups()
							.parse(original, secrets, ProjectStarts.asOwner(original.owner(), context)),
						original.name(), copy),
				restore.containers());
		return copy;
	}

	private void describe(IsolatedModel model, List<SavedContainer> containers) {
		Map<String, String> keys = new TreeMap<>(model.volumes());
		keys.forEach((key, volume) -> {
			if (treeOf(volume).isEmpty() && this.saved.path("mounts").findValuesAsString("source").contains(volume)
					&& !this.choice.leave().contains(volume)) {
				this.warnings
					.add("The volume " + this.name + "_" + key + " is empty, because the backup lacks " + volume + ".");
			}
		});
		keys.put(FileVolumes.WRITTEN, this.original.name() + "_" + FileVolumes.WRITTEN);
		keys.forEach((key, volume) -> treeOf(volume).ifPresent((tree) -> addVolume(tree, this.name + "_" + key, key)));
		addVolume("folders", this.name + "_" + IsolatedModel.FOLDERS, IsolatedModel.FOLDERS);
		Map<String, String> files = new LinkedHashMap<>(this.original.files());
		List<String> skipped = skipped(model, containers);
		files.put(FILE, model.isolate(skipped));
		checkFree(ResourceEntry.Kind.VOLUME, "volume", model.keysOf("volumes"));
		checkFree(ResourceEntry.Kind.NETWORK, "network", model.keysOf("networks"));
		DeployOptions options = DeployOptions.of(files);
		boolean isOnHost = this.original.layout().hasFilesOnHost();
		files = new DeployOptions(List.of(FILE), isOnHost ? this.original.layout().envFiles() : options.envFiles(),
				List.of(), options.variables(), options.modes(), Map.of(), "", Map.of(), List.of(), null,
				isOnHost ? Map.of() : options.snapshots(), Map.of(), Map.of())
			.addTo(files);
		this.manifest.putPOJO(ProjectRestore.PROJECT,
				new SavedProject(this.name, this.original.owner(), this.layout, files));
		List<SavedDump> dumps = DumpRestore.of(this.saved);
		for (SavedContainer had : containers.stream().filter((one) -> !skipped.contains(one.service())).toList()) {
			Map<String, String> anonymous = new TreeMap<>();
			had.anonymousVolumes()
				.forEach((path, volume) -> treeOf(volume).ifPresent(
						(tree) -> anonymous.put(path, addVolume(tree, Sha256.hex(RequestId.random().value()), ""))));
			String container = this.name + "-" + had.service() + "-" + had.number();
			this.manifest.withArrayProperty(ProjectRestore.CONTAINERS)
				.addPOJO(new SavedContainer(container, had.service(), had.number(), had.running(), had.image(),
						had.imageId(), had.digests(), anonymous));
			// all storage of the copy is new, so each dump can be loaded
			dumps.stream().filter((dump) -> dump.container().equals(had.name())).forEach((dump) -> {
				SavedDump own = new SavedDump(container, dump.load(), List.of(), dump.copied(), dump.settings())
					.leaving(this.choice.leave());
				this.dumps.put(dump.tree(), own.tree());
				this.dumps.put(dump.settingsTree(), own.settingsTree());
				this.manifest.withArrayProperty(BackupTrailer.DUMPS).addPOJO(own);
			});
		}
	}

	private static boolean isNightly(RestoreSelection choice) {
		return choice.skipped().equals(List.of(BackupTrailer.SKIP_AS_NEEDED));
	}

	private List<String> skipped(IsolatedModel model, List<SavedContainer> containers) {
		if (!isNightly(this.choice)) {
			return this.choice.skipped();
		}
		Map<String, String> unfit = model.unfit(containers.stream().map(SavedContainer::service).toList(),
				!MountFeature.SUBPATH
					.isMissingIn(this.services.hosts().nodes().get(this.services.self().name()).engine()));
		String reasons = String.join(" ", unfit.values());
		if (unfit.keySet().containsAll(model.keysOf("services"))) {
			throw new EngineException(ErrorCode.NOT_SUPPORTED, null, "No service can run in a copy. " + reasons);
		}
		if (!unfit.isEmpty()) {
			this.warnings.add(BackupTrailer.NOT_TRIED + reasons);
		}
		return List.copyOf(unfit.keySet());
	}

	/** Compose would use an existing object, with its data or its way out. */
	private void checkFree(ResourceEntry.Kind kind, String noun, Collection<String> keys) {
		keys.stream()
			.map((key) -> this.name + "_" + key)
			.filter((taken) -> !this.services.resources().nodes(kind, taken).isEmpty())
			.forEach((taken) -> {
				throw DataHost.refusal("Nothing was restored, because the " + noun + " " + taken
						+ " exists: remove it if nobody needs it, or choose another name for the copy");
			});
	}

	private Optional<String> treeOf(String volume) {
		return this.saved.path("volumes")
			.valueStream()
			.map(VolumeDetails::new)
			.filter((one) -> (one.copyOf().isEmpty() ? one.exactName() : one.copyOf()).equals(volume))
			.map(VolumeDetails::exactName)
			.filter((one) -> !this.choice.leave().contains(one))
			.findFirst()
			.map((one) -> {
				HostRestore.checkName("volume", one);
				return HostVolumes.tree(one);
			});
	}

	/**
	 * Returns the name of the volume that gets a tree. Its key is empty if it is
	 * anonymous.
	 */
	private String addVolume(String tree, String volume, String key) {
		String earlier = this.volumes.putIfAbsent(tree, volume);
		if (earlier != null && !key.isEmpty()) {
			throw DataHost.refusal("Nothing was restored, because the compose files have " + tree + " under two keys");
		}
		if (earlier == null) {
			ObjectNode labels = this.manifest.withArrayProperty("volumes")
				.addObject()
				.put("Name", volume)
				.putObject("Labels");
			labels.put(Labels.COPY, "true")
				.put(Labels.PROJECT, this.name)
				.put("com.docker.compose.volume", key.isEmpty() ? volume : key);
			if (!this.original.owner().isEmpty()) {
				labels.put(Caller.OWNER, this.original.owner());
			}
		}
		return Objects.requireNonNullElse(earlier, volume);
	}

	boolean isNightly() {
		return isNightly(this.choice);
	}

	String originalName() {
		return this.original.name();
	}

	List<String> warnings() {
		return this.warnings;
	}

	JsonNode manifest() {
		return JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsBytes(this.manifest));
	}

	/**
	 * Gives the copy the original's secrets. It replaces none, because somebody may have
	 * set it.
	 */
	private void shareSecrets(Caller caller, Consumer<String> warn) {
		SecretStore store = this.services.secrets();
		Map<String, Secret> own = store.of(this.original.owner(), this.name);
		List<String> used = DockerFormat.texts(this.saved.path(BackupPlan.SECRETS));
		store.of(this.original.owner(), this.original.name()).forEach((key, secret) -> {
			Secret has = own.get(key);
			if (!used.contains(key) || (has != null && Arrays.equals(has.bytes(), secret.bytes()))) {
				return;
			}
			if (has == null || has.name().project().isEmpty()) {
				store.copy(secret, this.name, caller);
			}
			else {
				warn.accept(
						"The copy keeps its own secret " + has.name() + ", which differs from " + secret.name() + ".");
			}
		});
	}

	/**
	 * Gives the unpacked data the names of the copy, and forgets an earlier copy. No
	 * rollback takes that back, so it comes after all refusals.
	 */
	void prepare(HelperContainer unpacked, Caller caller, Consumer<String> warn) {
		Map<String, String> trees = new LinkedHashMap<>(this.dumps);
		this.volumes.forEach((tree, volume) -> trees.put(tree, HostVolumes.tree(volume)));
		unpacked
			.open(trees.entrySet().stream().flatMap((tree) -> Stream.of(tree.getKey(), tree.getValue())).toList(),
					"regroup")
			.text();
		this.services.catalog().forget(this.name, this.original.owner());
		shareSecrets(caller, warn);
	}

	@Override
	public boolean isLeft(String path) {
		return UnixPaths.isIn(path, this.choice.leave()) || (mountOf(path).isPresent()
				&& mountsOf(path).allMatch((mount) -> mount.path("reason").asString("").equals(LeftMounts.REASON)));
	}

	@Override
	public @Nullable String stored(String path) {
		return (this.original.carries(path) && mountOf(path).isEmpty())
				? UnixPaths.resolve(this.layout.folder(), UnixPaths.relativize(this.original.layout().folder(), path))
				: null;
	}

	@Override
	public @Nullable String saved(String path) {
		// the copy of a mount is behind its symbolic links
		return mountOf(path).isPresent() ? MovedFolder.pathOfTree(mountOf(path).get().path("copy").asString(""))
				: UnixPaths.isIn(path, DockerFormat.texts(this.saved.path("folders"))) ? path : null;
	}

	private Optional<JsonNode> mountOf(String path) {
		return mountsOf(path).findFirst();
	}

	private Stream<JsonNode> mountsOf(String path) {
		return this.saved.path("mounts")
			.valueStream()
			.filter((mount) -> UnixPaths.clean(mount.path("source").asString("")).equals(path));
	}

}
