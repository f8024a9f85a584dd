package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.CheckedBackup;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Unpacks a backup, and leaves a project that must start to {@link RestoreDeploy}.
 * Otherwise, it creates the volumes and folders on this host. Its last file,
 * {@code manifest.json}, describes them.
 */
record HostRestore(BackupFilter.Services services) {

	private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{1,254}");

	/**
	 * Unpacks into a volume of the helper, so a broken archive creates nothing.
	 * @param mayPassOn whether the client has left the choice of the node to the cluster
	 */
	JsonNode run(InputStream tar, RestoreSelection asked, boolean mayPassOn, Consumer<JsonNode> progress,
			RequestContext context) {
		DataHost self = this.services.self();
		return this.services.toolContainers().use((work) -> {
			HelperContainer helper = HelperContainer.start(self, work, "restore",
					List.of(HelperContainer.Mount.writableRoot("")));
			JsonNode saved = (asked.unpacked() != null)
					? this.services.unpacked().gather(asked.unpacked(), helper, context)
					: unpack(helper, tar, asked.folders());
			ProjectRestore original = ProjectRestore.of(saved, self, this.services);
			Optional<NodeName> home = Optional.ofNullable(original.project())
				.filter((project) -> mayPassOn && asked.starts() && asked.copy() == null)
				.flatMap((project) -> this.services.projectBackups().findHome(project, asked.replaces()))
				.filter((node) -> !node.equals(self.name()) && this.services.hosts().nodes().up().contains(node));
			if (home.isPresent()) {
				return this.services.unpacked().passOn(helper, home.get(), asked, progress, context);
			}
			ProjectCopy copy = (asked.copy() != null) ? ProjectCopy.of(saved, original, asked, context) : null;
			JsonNode manifest = (copy != null) ? copy.manifest() : saved;
			RestoreReport report = new RestoreReport(self.name(), manifest);
			if (copy != null) {
				original.warnOfNewSecrets(saved, report::warn);
			}
			restore(new RestoreOrder(helper, work, manifest, ProjectRestore.of(manifest, self, this.services),
					(copy != null) ? asked.ofCopy() : asked, report, progress, context), copy);
			return report.toJson();
		});
	}

	private void restore(RestoreOrder order, @Nullable ProjectCopy copy) {
		RestoreSelection choice = order.choice();
		SavedProject project = order.saved().project();
		MoveOrder.checkMatched(choice.leave()
			.stream()
			.filter((left) -> !BackupTrailer.matches(order.manifest(), choice.starts() ? left : withoutNode(left)))
			.toList(), "the archive");
		ProjectChange change = ProjectChange.of(ProjectChange.Kind.RESTORE, order.context(),
				order.saved().scopes(order.manifest(), volumes(order.manifest(), choice)));
		if (choice.dryRun()) {
			this.services.holds().checkFree(change);
		}
		try (Hold _ = choice.dryRun() ? null : this.services.holds().take(change.asReservation())) {
			FolderRestore.checkDatabases(order);
			if (!choice.starts()) {
				restoreData(order, change);
			}
			else if (project != null) {
				new RestoreDeploy(order, project).run(copy);
			}
			else if (choice.replaces()) {
				throw RestoreCheck.refusal(
						"--replace needs a project's compose files, which the archive lacks: save today's data with 'dockermod backup', remove it, and restore with --folders in place of --replace");
			}
			else {
				throw RestoreCheck
					.refusal("the archive names no compose files. It is not of a project, an older version "
							+ "made it, or they were not all in the project's folder on its host: restore it with --folders in "
							+ "place of --start, and run 'docker compose up -d'");
			}
		}
	}

	/** Turns NODE/NAME into NAME, if the cluster knows this node. */
	private String withoutNode(String left) {
		boolean namesNode = this.services.hosts()
			.nodes()
			.allKnown()
			.stream()
			.anyMatch((node) -> left.startsWith(node.name() + "/"));
		return namesNode ? left.substring(left.indexOf('/') + 1) : left;
	}

	private void restoreData(RestoreOrder order, ProjectChange change) {
		List<VolumeDetails> volumes = volumes(order.manifest(), order.choice());
		for (VolumeDetails volume : volumes) {
			checkName("volume", volume.exactName());
			// NODE/NAME accepts a volume of the same name on another host
			checkHolders(volume.name(),
					this.services.resources()
						.nodes(ResourceEntry.Kind.VOLUME, volume.name())
						.stream()
						.filter((node) -> node.equals(order.home())
								|| !order.choice().leave().contains(node + "/" + volume.name()))
						.toList(),
					order);
		}
		FolderRestore folders = plan(order, volumes);
		if (volumes.stream().anyMatch((volume) -> volume.hasLabel(Labels.PROJECT))) {
			this.services.restoreCheck().checkKeptVolumes(order.manifest(), volumes, order.choice().leave());
		}
		RestoreJournal journal = new RestoreJournal(change, order.unpacked().host().client().context().id().value(),
				volumes.stream().map(DockerObject::name).toList(),
				folders.folders().stream().map(MovedFolder::path).toList());
		order.report().add(order.home().value(), journal.volumes(), journal.folders(), List.of());
		if (order.choice().dryRun()) {
			return;
		}
		order.saved().storeSnapshots(order.manifest(), order.unpacked());
		write(order, journal, volumes, folders);
		try {
			Optional.ofNullable(order.saved().project())
				.ifPresent((project) -> this.services.projectBackups().adopt(project, order.report()::warn));
		}
		catch (EngineException ex) {
			order.report().fail("The data is restored, but the cluster lacks the compose files: " + ex.getMessage());
		}
	}

	/** Refuses what a restore without a start could not do, and changes nothing. */
	private static FolderRestore plan(RestoreOrder order, List<VolumeDetails> volumes) {
		RestoreSelection choice = order.choice();
		RestoreReport report = order.report();
		List<String> paths = choice.folders() ? order.folders() : List.of();
		order.saved().checkSecrets(order.manifest(), false, report::warn);
		List<String> unloaded = Stream.concat(
				DumpRestore.of(order.manifest())
					.stream()
					.map((dump) -> DumpRestore.unloaded(dump,
							(order.saved().containerOf(dump) == null || order.saved().project() == null)
									? "the archive cannot start its container" : "only --start loads it")),
				skipped(order.manifest(), choice).stream())
			.toList();
		unloaded.forEach(report::fail);
		if (volumes.isEmpty() && !unloaded.isEmpty() && paths.isEmpty()) {
			throw DataHost.refusal("Nothing was restored. " + String.join(". ", unloaded));
		}
		if (volumes.isEmpty()) {
			checkFoldersLeft(order.folders(), choice, order.saved());
		}
		volumes.stream()
			.filter((volume) -> DockerFormat.isId(volume.name()))
			.forEach((volume) -> report.warn("The volume " + volume.name() + " was anonymous"
					+ usersOf(volume, order.manifest()) + ": mount it by this name."));
		reportCopies(volumes, report::warn);
		order.folders()
			.stream()
			.filter((path) -> !choice.folders())
			.forEach((path) -> report.warn("The folder " + path + " is not restored: add --folders, or unpack folders"
					+ path + " from the archive with tar."));
		FolderRestore folders = FolderRestore.plan(order.unpacked(), UnpackedBackups.volumeOf(order.unpacked()),
				order.work(), paths, order.saved()::liesIn,
				(path, isFolder) -> report.keepsOwn(order.home(), path, isFolder && order.wasWritten(path)));
		folders.check(choice.leave());
		return folders;
	}

	/** Writes the data under a journal, or rolls back. */
	private void write(RestoreOrder order, RestoreJournal journal, List<VolumeDetails> volumes, FolderRestore folders) {
		HostVolumes target = new HostVolumes(order.unpacked().host(), order.work());
		Hold hold = this.services.holds().take(journal.change());
		boolean isWritten = false;
		try {
			HelperContainer helper = journal.write(target.host(), order.work());
			folders.write(order.choice().leave());
			target.openFolders(folders.volume());
			volumes.forEach((volume) -> target.createLike(plain(volume.name(), volume.labels()), ""));
			target.moveDataInto(journal.volumes(),
					(name) -> HostVolumes.folder(folders.volume().name()) + "/" + HostVolumes.tree(name));
			isWritten = true;
			helper.close();
		}
		catch (RuntimeException ex) {
			List<String> notes = this.services.journals().end(order.work(), hold, isWritten);
			throw notes.isEmpty() ? ex
					: new EngineException(
							(ex instanceof EngineException known) ? known.errorCode() : ErrorCode.CONFLICT,
							order.home(), ex.getMessage() + ". The rollback reports: " + String.join(" ", notes), ex);
		}
		finally {
			hold.close();
		}
	}

	static List<VolumeDetails> volumes(JsonNode manifest, RestoreSelection choice) {
		List<String> emptied = DumpRestore.of(manifest).stream().flatMap((dump) -> dump.replaces().stream()).toList();
		return manifest.path("volumes")
			.valueStream()
			.map(VolumeDetails::new)
			.filter((volume) -> !choice.leave().contains(volume.name()))
			// Skip a volume that a dump replaces, unless this restore loads it there.
			.filter((volume) -> !emptied.contains(HostVolumes.tree(volume.name()))
					|| (choice.starts() && volume.copyOf().isEmpty()))
			.filter((volume) -> choice.starts() || !needsStart(manifest).contains(volume.name()))
			// Skip the volume of the project's files, because its next start fills it.
			.filter((volume) -> !(manifest.has(ProjectRestore.PROJECT) && FileVolume.isName(volume.copyOf())))
			.toList();
	}

	/**
	 * Returns the volumes that only a database mounts, and of which its dump replaces a
	 * part. They wait for {@code --start}, which would refuse existing ones, unless it
	 * cannot start this archive.
	 */
	private static List<String> needsStart(JsonNode manifest) {
		if (!manifest.has(ProjectRestore.PROJECT)) {
			return List.of();
		}
		return DumpRestore.of(manifest)
			.stream()
			.flatMap((dump) -> manifest.path("volumes")
				.valueStream()
				.map(VolumeDetails::new)
				.filter((volume) -> volume.copyOf().isEmpty())
				.map(DockerObject::name)
				.filter((name) -> dump.replaces()
					.stream()
					.anyMatch((tree) -> tree.startsWith(HostVolumes.tree(name) + "/")))
				.filter((name) -> manifest.path("mounts")
					.valueStream()
					.filter((mount) -> mount.path("source").asString("").equals(name))
					.allMatch((mount) -> mount.path("container").asString("").equals(dump.container()))))
			.toList();
	}

	private static List<String> skipped(JsonNode manifest, RestoreSelection choice) {
		return needsStart(manifest).stream()
			.filter((name) -> !choice.starts() && !choice.leave().contains(name))
			.map((name) -> "Only --start creates the volume " + name + ". To get its other files by hand, unpack "
					+ HostVolumes.tree(name) + " with tar")
			.toList();
	}

	/** Refuses a restore without volumes that would write nothing. */
	private static void checkFoldersLeft(List<String> paths, RestoreSelection choice, ProjectRestore project) {
		if (paths.isEmpty() ? (project.project() == null || !choice.leave().isEmpty()) : !choice.folders()) {
			throw RestoreCheck.refusal(paths.isEmpty() ? "--leave names all that the archive has: leave out less"
					: "only folders are left: add --folders");
		}
	}

	static JsonNode unpack(HelperContainer helper, InputStream tar, boolean withFolders) {
		CheckedBackup checked = new CheckedBackup(tar);
		try (tar) {
			JsonNode manifest = JsonMapper.shared()
				.readTree(helper.feed(checked, withFolders ? List.of("folders") : List.of(), "restore"));
			if (!BackupTrailer.hasKnownFormat(manifest) || !manifest.path("volumes").isArray()) {
				throw BadRequests.badRequest("The manifest.json of the archive does not have the format "
						+ BackupPlan.FORMAT + " to " + BackupTrailer.WITH_FILES_BESIDE_DUMPS
						+ ": restore it with the version of DockerMod that made it");
			}
			return manifest;
		}
		catch (JacksonException ex) {
			throw BadRequests.badRequest("The manifest.json of the archive is no JSON: send a backup of DockerMod");
		}
		catch (IOException ex) {
			throw EngineException.brokeOff(helper.host().name(), ex);
		}
		catch (EngineException ex) {
			if (checked.damage() != null) {
				throw BadRequests.badRequest("Nothing was restored. " + checked.damage());
			}
			throw (ex.errorCode() != ErrorCode.CONFLICT || FullDisk.isCause(ex.getMessage())) ? ex : BadRequests
				.badRequest(
						"Nothing was restored: send a whole backup, as a tar without compression. " + ex.getMessage());
		}
	}

	/** Refuses a volume that some hosts have, unless the restore can replace it. */
	static void checkHolders(String name, Collection<NodeName> holders, RestoreOrder order) {
		for (NodeName node : holders) {
			if (order.services().hosts().nodes().isLost(node)) {
				throw RestoreCheck.refusal(node + " is lost, and can return with its volume " + name
						+ ". If that host is gone for good, run 'dockermod unregister " + node + "'");
			}
			if (!order.choice().replaces()) {
				throw DataHost.refusal(HostVolumes.exists(name, node).getMessage() + (order.choice().starts()
						? ", or let the restore set its data aside (--replace)"
						: node.equals(order.home()) ? "" : ", or keep both (--leave " + node + "/" + name + ")"));
			}
		}
	}

	/**
	 * Returns a volume with a name and labels only, as forged options could mount
	 * anything.
	 */
	static VolumeDetails plain(String name, JsonNode labels) {
		ObjectNode plain = JsonNodeFactory.instance.objectNode().put("Name", name).put("Driver", "local");
		plain.putObject("Options");
		return new VolumeDetails(plain.set("Labels", labels));
	}

	static void reportCopies(List<VolumeDetails> volumes, Consumer<String> report) {
		volumes.stream()
			.filter((volume) -> !volume.copyOf().isEmpty())
			.forEach((volume) -> report.accept("The volume " + volume.name() + " has the files of " + volume.copyOf()
					+ ", which lay on other storage: copy them there if that has lost them."));
	}

	static void checkName(String kind, String name) {
		if (!NAME.matcher(name).matches()) {
			throw BadRequests.badRequest("The manifest.json names the " + kind + " \"" + BadRequests.shown(name)
					+ "\": use letters, digits, '_', '.' and '-'");
		}
	}

	/** Names the containers that mounted a volume. An older archive lists none. */
	private static String usersOf(VolumeDetails volume, JsonNode manifest) {
		return manifest.path("mounts")
			.valueStream()
			.filter((mount) -> mount.path("source").asString("").equals(volume.name()))
			.map((mount) -> ", at " + mount.path("path").asString("") + " in " + mount.path("container").asString("")
					+ (mount.path("service").asString("").isEmpty() ? ""
							: " of the service " + mount.path("service").asString("")))
			.collect(Collectors.joining());
	}

}
