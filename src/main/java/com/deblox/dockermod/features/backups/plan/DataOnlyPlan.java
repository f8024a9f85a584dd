package com.deblox.dockermod.features.backups.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedVolume;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.backups.databases.DumpCommands;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;

/**
 * Decides what a restore without a start writes, all of it on the home. It is a function
 * of the request and the facts: it asks no host, and changes nothing.
 */
public record DataOnlyPlan(List<SavedVolume> volumes, PlannedFolders folders, RestoreNotes notes) {

	/**
	 * Plans the restore.
	 * @throws EngineException with the first reason against it
	 */
	public static DataOnlyPlan of(RestoreRequest request, HostFacts facts) {
		request.databaseFolders().forEach((mount) -> facts.checkEmpty(new HostItem(request.home(), mount.source())));
		List<SavedVolume> volumes = request.volumes();
		volumes.forEach((volume) -> checkFree(volume.name(), request, facts));
		List<String> unloaded = unloaded(request);
		if (volumes.isEmpty()) {
			checkFoldersLeft(request, unloaded);
		}
		RestoreNotes notes = new RestoreNotes();
		unloaded.forEach(notes::fail);
		volumes.stream()
			.filter((volume) -> DockerFormat.isId(volume.name()))
			.forEach((volume) -> notes.warn("The volume " + volume.name() + " was anonymous"
					+ usersOf(volume, request.manifest()) + ": mount it by this name."));
		RestoreNotes.reportCopies(volumes, notes::warn);
		if (!request.options().folders()) {
			request.folders()
				.forEach((path) -> notes.warn("The folder " + path
						+ " is not restored: add --folders, or unpack folders" + path + " from the archive with tar."));
		}
		PlannedFolders folders = planFolders(request, facts, notes);
		folders.checkFillable(facts);
		new KeptData(request, facts).checkKeptVolumes();
		return new DataOnlyPlan(volumes, folders, notes);
	}

	/** Returns the folders that the client wants, and refuses unsafe ones. */
	public static List<String> wantedPaths(RestoreRequest request) {
		List<String> paths = request.options().folders() ? request.folders() : List.of();
		paths.forEach((path) -> RestoreRefusals.checkPath(path, paths));
		return paths;
	}

	/** The host keeps the files of its system, unless the project lies there. */
	public static PlannedFolders planFolders(RestoreRequest request, HostFacts facts, RestoreNotes notes) {
		NodeName home = request.home();
		List<String> paths = wantedPaths(request);
		if (!paths.isEmpty()) {
			facts.remaps().get(home).checkRestore(paths);
		}
		List<MovedFolder> folders = new ArrayList<>();
		for (String path : paths) {
			DiskSurvey.Entry there = facts.at(home, path);
			MovedFolder folder = PlannedFolders.folderAt(home, path, facts);
			if (there.hasContent() && HostPaths.isOfSystem(path) && !request.liesIn(path)) {
				notes.keepsOwn(home, path, there.folder() && request.wasWritten(path));
			}
			else {
				folders.add(folder);
			}
		}
		return new PlannedFolders(home, folders, List.of(), request.options().leave());
	}

	private static void checkFree(String volume, RestoreRequest request, HostFacts facts) {
		RestoreRefusals.checkName("volume", volume);
		// NODE/NAME accepts a volume of the same name on another host
		List<NodeName> holders = facts.holders()
			.get(volume)
			.stream()
			.filter((node) -> node.equals(request.home()) || !request.options().leave().contains(node + "/" + volume))
			.toList();
		RestoreRefusals.checkHolders(volume, holders, request, facts);
	}

	/** Names the dumps and the volumes that only a start would bring back. */
	private static List<String> unloaded(RestoreRequest request) {
		Stream<String> dumps = request.dumps()
			.stream()
			.map((dump) -> DumpCommands.unloaded(dump, (request.containerOf(dump) == null || request.project() == null)
					? "the archive cannot start its container" : "only --start loads it"));
		Stream<String> volumes = request.needsStart()
			.stream()
			.filter((name) -> !request.options().leave().contains(name))
			.map((name) -> "Only --start creates the volume " + name + ". To get its other files by hand, unpack "
					+ HostVolumes.tree(name) + " with tar");
		return Stream.concat(dumps, volumes).toList();
	}

	/** Refuses a restore without volumes that would write nothing. */
	private static void checkFoldersLeft(RestoreRequest request, List<String> unloaded) {
		boolean hasFolders = !request.folders().isEmpty();
		if (hasFolders && request.options().folders()) {
			return;
		}
		if (!unloaded.isEmpty()) {
			throw DataHost.refusal("Nothing was restored. " + String.join(". ", unloaded));
		}
		if (hasFolders) {
			throw RestoreRefusals.because("only folders are left: add --folders");
		}
		if (request.project() == null || !request.options().leave().isEmpty()) {
			throw RestoreRefusals.because("--leave names all that the archive has: leave out less");
		}
	}

	/** Names the containers that mounted a volume. An older archive lists none. */
	private static String usersOf(SavedVolume volume, BackupManifest manifest) {
		return manifest.mounts()
			.stream()
			.filter((mount) -> mount.source().equals(volume.name()))
			.map((mount) -> ", at " + mount.path() + " in " + mount.container()
					+ (mount.service().isEmpty() ? "" : " of the service " + mount.service()))
			.collect(Collectors.joining());
	}

}
