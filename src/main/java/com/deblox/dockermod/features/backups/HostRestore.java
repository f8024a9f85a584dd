package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.docker.BackupTrailer;
import com.deblox.dockermod.base.docker.CheckedBackup;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.cluster.membership.Node;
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
 * Creates the volumes and folders of a backup on this host. Its last file,
 * {@code manifest.json}, describes them.
 */
record HostRestore(BackupFilter.Services services) {

	private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{1,254}");

	/** Unpacks into a volume of the helper, so a broken archive creates nothing. */
	JsonNode run(InputStream tar, RestoreSelection asked, RequestContext context) {
		DataHost self = this.services.self();
		String work = this.services.toolContainers().begin();
		try {
			HelperContainer helper = HelperContainer.start(self, work, "restore",
					List.of(HelperContainer.Mount.writableRoot("")));
			JsonNode saved = unpack(helper, tar, asked.folders());
			ProjectCopy copy = (asked.copy() != null)
					? ProjectCopy.of(saved, ProjectRestore.of(saved, self, this.services), asked, context) : null;
			JsonNode manifest = (copy != null) ? copy.manifest() : saved;
			RestoreSelection choice = (copy != null) ? new RestoreSelection(true, List.of(), true, null, List.of())
					: asked;
			ProjectRestore project = ProjectRestore.of(manifest, self, this.services);
			ProjectChange change = ProjectChange.of(ProjectChange.Kind.RESTORE, context,
					project.scopes(manifest, volumes(manifest, choice)));
			List<String> warnings = new ArrayList<>();
			List<String> errors = new ArrayList<>();
			manifest.path("errors").forEach((error) -> errors.add("The backup had this error: " + error.asString("")));
			try (Hold _ = this.services.holds().take(change.asReservation())) {
				Data data = plan(helper, work, manifest, choice, project, warnings, errors);
				checkHosts(manifest, choice, project.project(), data, context);
				project.storeSnapshots(manifest, helper);
				if (copy != null) {
					copy.prepare(helper, context.caller(), warnings::add);
				}
				RestoreJournal journal = new RestoreJournal(change, self.client().context().id().value(),
						data.volumes().stream().map(DockerObject::name).toList(),
						data.folders().folders().stream().map(MovedFolder::path).toList());
				boolean isStarted = write(journal, new HostVolumes(self, work), data, () -> project
					.prepare(choice.starts(), journal, data.dumps(), context, warnings::add, errors::add))
					.getAsBoolean();
				// Repeat the errors as warnings, because released clients read only
				// those.
				warnings.addAll(0, errors);
				return JsonMapper.shared()
					.valueToTree(new Result(self.name().value(), journal.volumes(), journal.folders(), warnings,
							errors.isEmpty(), isStarted, data.dumps().dumps().stream().map(Dump::container).toList()));
			}
		}
		finally {
			this.services.toolContainers().end(work);
		}
	}

	private void checkHosts(JsonNode manifest, RestoreSelection choice, @Nullable SavedProject project, Data data,
			RequestContext context) {
		if (choice.starts() && project != null) {
			this.services.restoreCheck()
				.checkStart(manifest, project, data.trees(), choice.leave(), data.dumps().dumps(), context);
		}
		else if (data.volumes().stream().anyMatch((volume) -> volume.hasLabel(Labels.PROJECT))) {
			this.services.restoreCheck().checkKeptVolumes(manifest, data.volumes(), choice.leave());
		}
	}

	/** Writes the data and prepares the project under a journal, or rolls back. */
	private BooleanSupplier write(RestoreJournal journal, HostVolumes volumes, Data data,
			Supplier<BooleanSupplier> prepare) {
		Hold hold = this.services.holds().take(journal.change());
		boolean isWritten = false;
		try {
			HelperContainer helper = journal.write(volumes.host(), volumes.work());
			data.write(volumes);
			isWritten = true;
			BooleanSupplier start = prepare.get();
			helper.close();
			this.services.toolContainers().end(volumes.work());
			return start;
		}
		catch (RuntimeException ex) {
			List<String> notes = this.services.journals().end(volumes.work(), hold, isWritten);
			throw notes.isEmpty() ? ex : new EngineException(
					(ex instanceof EngineException known) ? known.errorCode() : ErrorCode.CONFLICT,
					volumes.host().name(), ex.getMessage() + ". The rollback reports: " + String.join(" ", notes), ex);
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
		if (!manifest.has(ProjectRestore.PROJECT) || !manifest.at("/project/owner").asString("").isEmpty()) {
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

	/** Refuses what the restore could not do, and changes nothing. */
	private Data plan(HelperContainer helper, String work, JsonNode manifest, RestoreSelection choice,
			ProjectRestore project, List<String> warnings, List<String> errors) {
		DataHost self = helper.host();
		MoveOrder.checkMatched(
				choice.leave().stream().filter((left) -> !BackupTrailer.matches(manifest, left)).toList(),
				"the archive");
		List<VolumeDetails> volumes = volumes(manifest, choice);
		List<VolumeDetails> specs = volumes.stream().map(this::check).toList();
		if (choice.starts()) {
			project.checkStart();
		}
		project.checkSecrets(manifest, choice.starts(), warnings::add);
		List<String> paths = manifest.path("folders")
			.valueStream()
			.map((folder) -> folder.asString(""))
			.filter((path) -> !UnixPaths.isIn(path, choice.leave()))
			.toList();
		List<String> unloaded = new ArrayList<>();
		DumpRestore dumps = DumpRestore.plan(helper, manifest, project, choice,
				Stream
					.concat(volumes.stream()
						.filter((volume) -> volume.copyOf().isEmpty())
						.map((volume) -> HostVolumes.tree(volume.name())),
							paths.stream().map((path) -> new MovedFolder(path, false).tree()))
					.toList(),
				unloaded::add);
		unloaded.addAll(skipped(manifest, choice));
		errors.addAll(unloaded);
		if (!choice.starts() && volumes.isEmpty() && !unloaded.isEmpty() && (paths.isEmpty() || !choice.folders())) {
			throw DataHost.refusal("Nothing was restored. " + String.join(". ", unloaded));
		}
		if (!choice.starts() && volumes.isEmpty()) {
			checkFoldersLeft(paths, choice, project);
		}
		warnings.addAll(warnings(manifest, volumes, choice.folders() ? List.of() : paths, choice.starts()));
		VolumeDetails unpacked = self.client()
			.volume(self.client().inspect(helper.name()).volumes().findFirst().orElseThrow());
		FolderRestore folders = FolderRestore.plan(helper, unpacked, work, choice.folders() ? paths : List.of(),
				project::liesIn, (path, isFolder) -> {
					boolean isData = isFolder && manifest.path(BackupPlan.WRITTEN)
						.valueStream()
						.anyMatch((written) -> written.asString("").equals(path));
					(isData ? errors : warnings)
						.add(self.name() + " keeps its own " + path + ". To get that of the backup, unpack it with tar."
								+ (isData ? " If you do not need it, add --leave " + path + "." : ""));
				});
		folders.check(choice.leave());
		return new Data(specs, folders, dumps, choice.leave());
	}

	/** Refuses a restore without volumes that would write nothing. */
	private static void checkFoldersLeft(List<String> paths, RestoreSelection choice, ProjectRestore project) {
		if (paths.isEmpty() ? (project.project() == null || !choice.leave().isEmpty()) : !choice.folders()) {
			throw DataHost.refusal("Nothing was restored, because "
					+ (paths.isEmpty() ? "--leave names all that the archive has: leave out less"
							: "only folders are left: add --folders"));
		}
	}

	static JsonNode unpack(HelperContainer helper, InputStream tar, boolean withFolders) {
		CheckedBackup checked = new CheckedBackup(tar);
		try (tar) {
			JsonNode manifest = JsonMapper.shared()
				.readTree(helper.feed(checked, withFolders ? List.of("folders") : List.of(), "restore"));
			if (!BackupTrailer.hasKnownFormat(manifest) || !manifest.path("volumes").isArray()) {
				throw BadRequests.badRequest(
						"The manifest.json of the archive does not have the format " + BackupPlan.FORMAT + " to "
								+ BackupTrailer.WITH_DUMPS + ": restore it with the version of DockerMod that made it");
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

	/**
	 * Returns a volume's name and labels only, as forged options could mount anything.
	 */
	private VolumeDetails check(VolumeDetails volume) {
		String name = volume.exactName();
		checkName("volume", name);
		this.services.resources().nodes(ResourceEntry.Kind.VOLUME, name).forEach((node) -> {
			Node host = this.services.hosts().nodes().find(node);
			throw (host == null || !host.isLost()) ? HostVolumes.exists(name, node)
					: DataHost
						.refusal("Nothing was restored, because " + node + " is lost, and can return with its volume "
								+ name + ". If that host is gone for good, run 'dockermod unregister " + node + "'");
		});
		ObjectNode plain = JsonNodeFactory.instance.objectNode().put("Name", name).put("Driver", "local");
		plain.putObject("Options");
		return new VolumeDetails(plain.set("Labels", volume.labels()));
	}

	static void checkName(String kind, String name) {
		if (!NAME.matcher(name).matches()) {
			throw BadRequests.badRequest("The manifest.json names the " + kind + " \"" + BadRequests.shown(name)
					+ "\": use letters, digits, '_', '.' and '-'");
		}
	}

	private static List<String> warnings(JsonNode manifest, List<VolumeDetails> volumes, List<String> unwritten,
			boolean starts) {
		List<String> warnings = new ArrayList<>();

		for (VolumeDetails volume : volumes) {
			if (DockerFormat.isId(volume.name()) && !starts) {
				warnings.add("The volume " + volume.name() + " was anonymous" + usersOf(volume, manifest)
						+ ": mount it by this name.");
			}
			if (volume.json().has("CopyOf")) {
				warnings.add("The volume " + volume.name() + " has the files of " + volume.copyOf()
						+ ", which lay on other storage: copy them there if that has lost them.");
			}
		}
		unwritten.forEach((path) -> warnings.add("The folder " + path
				+ " is not restored: add --folders, or unpack folders" + path + " from the archive with tar."));
		return warnings;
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

	/** What a restore writes. */
	private record Data(List<VolumeDetails> volumes, FolderRestore folders, DumpRestore dumps, List<String> leave) {

		List<String> trees() {
			return Stream
				.concat(this.volumes.stream().map((volume) -> HostVolumes.tree(volume.name())),
						this.folders.folders().stream().map(MovedFolder::tree))
				.toList();
		}

		void write(HostVolumes target) {
			VolumeDetails unpacked = this.folders.volume();
			this.folders.write(this.leave);
			target.openFolders(unpacked);
			this.volumes.forEach((spec) -> target.createLike(spec, ""));
			target.moveDataInto(this.volumes.stream().map(DockerObject::name).toList(),
					(name) -> HostVolumes.folder(unpacked.name()) + "/" + HostVolumes.tree(name));
		}

	}

	/**
	 * The response to a restore.
	 *
	 * @param complete whether no data is missing, and no start has failed
	 * @param loaded the containers whose dumps are loaded
	 */
	private record Result(String dockerInstance, List<String> volumes, List<String> folders, List<String> warnings,
			boolean complete, boolean started, List<String> loaded) {
	}

}
