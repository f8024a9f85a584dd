package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.helpers.RemapCheck;
import com.deblox.dockermod.features.projectfiles.SavedProject;

/**
 * The folders in a {@link RestorePlan}. A host gets those that its containers mount, and
 * the home all others. A restore replaces only what a service writes to, and what the
 * project reads in its own folder, so a checkout keeps its other files.
 */
record FolderTargets(RestoreOrder order, SavedProject project, ComposeModel model, List<DataMount> mounts,
		ReplicaHosts hosts) {

	void addTo(Function<NodeName, DataSwap.Part> parts) {
		List<String> saved = outermost(this.order.folders());
		if (saved.isEmpty()) {
			return;
		}
		saved.forEach((path) -> FolderRestore.checkPath(path, saved));
		List<Use> uses = new ArrayList<>(this.mounts.stream()
			.filter((mount) -> mount.isFolder() && !mount.tree().isEmpty())
			.map(this::useOf)
			.toList());
		saved.stream()
			.filter((path) -> this.order.saved().liesIn(path)
					|| uses.stream().noneMatch((use) -> use.path().equals(path)))
			.toList()
			.forEach((path) -> uses.add(new Use(this.order.home(), path, false, isUndo())));
		if (this.order.choice().replaces() && this.project.layout().hasFilesOnHost()) {
			this.project.files()
				.keySet()
				.stream()
				.filter((name) -> !this.model.mayWrite(name))
				.forEach((name) -> uses.add(new Use(this.order.home(), this.project.pathOf(name), false, true)));
		}
		uses.removeIf(
				(use) -> !UnixPaths.isIn(use.path(), saved) || UnixPaths.isIn(use.path(), this.order.choice().leave()));
		List<String> absent = List.of(ask("absent", uses.stream().map(Use::path).toList()).split("\0", -1));
		uses.removeIf(
				(use) -> !saved.contains(use.path()) && absent.contains(new MovedFolder(use.path(), false).tree()));
		uses.stream().map(Use::host).distinct().forEach((host) -> plan(host, uses, parts.apply(host)));
	}

	private boolean isUndo() {
		return this.order.manifest().has(RestoredData.FORMER);
	}

	private Use useOf(DataMount mount) {
		boolean isData = !mount.isReadOnlyIn(this.model);
		return new Use(
				this.order.services().placement().isShared(mount.source()) ? this.order.home()
						: this.hosts.of(mount.container()),
				mount.source(), isData, this.order.choice().replacesDataOf(List.of(mount.service()))
						&& (isData || isUndo() || isOwn(mount.source())));
	}

	private boolean isOwn(String path) {
		return UnixPaths.isIn(path, List.of(this.project.layout().folder()));
	}

	private void plan(NodeName host, List<Use> all, DataSwap.Part part) {
		Map<String, Use> uses = all.stream()
			.filter((use) -> use.host().equals(host))
			.collect(Collectors.toMap(Use::path, Function.identity(), Use::and, TreeMap::new));
		RemapCheck.of(this.order.open(host)).checkRestore(outermost(uses.keySet()));
		DiskSurvey present = DiskSurvey.of(this.order.open(host),
				new DiskSurvey.Question(List.copyOf(uses.keySet()), 0));
		List<Use> written = uses.values().stream().filter((use) -> isWritten(use, present)).toList();
		List<String> paths = outermost(written.stream().map(Use::path).toList());
		if (paths.isEmpty()) {
			return;
		}
		List<String> replaced = outermost(written.stream()
			.filter((use) -> use.replaces() && present.get(use.path()).exists())
			.map(Use::path)
			.toList());
		part.replaced().addAll(replaced);
		this.order.choice().leave().stream().filter((left) -> left.startsWith("/")).forEach(part.left()::add);
		// the data of other hosts and services
		all.stream()
			.filter(Use::isData)
			.map(Use::path)
			.filter((path) -> isInside(path, paths)
					&& written.stream().noneMatch((use) -> UnixPaths.isIn(use.path(), List.of(path))))
			.forEach(part.left()::add);
		// what the backup has left out must not vanish with the folder around it
		Stream
			.concat(this.order.manifest().path("leftOut").findValuesAsString("path").stream(),
					this.mounts.stream().filter((mount) -> mount.tree().isEmpty()).map(DataMount::source))
			.filter((path) -> isInside(path, replaced))
			.forEach(part.left()::add);
		List<String> types = ask("types", paths).lines().toList();
		List<MovedFolder> folders = paths.stream()
			.map((path) -> new MovedFolder(path,
					!present.get(path).folder() || !types.get(paths.indexOf(path)).equals("d")))
			.toList();
		folders.forEach((folder) -> part.folders().put(folder.path(), folder.atTarget().source()));
		if (!this.order.choice().replaces() && host.equals(this.order.home())) {
			new FolderRestore(this.order.unpacked(), UnpackedBackups.volumeOf(this.order.unpacked()), this.order.work(),
					folders, folders.stream().filter((folder) -> present.get(folder.path()).hasContent()).toList())
				.check(part.left());
		}
	}

	private boolean isWritten(Use use, DiskSurvey present) {
		DiskSurvey.Entry there = present.get(use.path());
		boolean hasComposeFiles = this.order.saved().liesIn(use.path());
		if (!there.hasContent()) {
			return true;
		}
		if (HostPaths.isOfSystem(use.path()) && !hasComposeFiles && !isOwn(use.path())) {
			this.order.report().keepsOwn(use.host(), use.path(), there.folder() && this.order.wasWritten(use.path()));
			return false;
		}
		if (this.order.choice().replaces()) {
			return use.replaces() || (hasComposeFiles && hasLostFolder(present));
		}
		if (use.isData() && !use.host().equals(this.order.home())) {
			throw occupied(use.path(), use.host());
		}
		return use.host().equals(this.order.home());
	}

	private boolean hasLostFolder(DiskSurvey present) {
		return this.project.layout()
			.composeFiles()
			.stream()
			.map(this.project::pathOf)
			.noneMatch((path) -> present.get(path).exists() || UnixPaths.isIn(path, this.order.choice().leave()));
	}

	static EngineException occupied(String path, NodeName host) {
		return RestoreCheck.refusal(
				path + " on " + host + " has files: move them away, or let the restore set them aside (--replace)");
	}

	private String ask(String command, List<String> paths) {
		return this.order.unpacked().open(FolderRestore.treesOf(paths), command).text();
	}

	private static List<String> outermost(Collection<String> paths) {
		return paths.stream().filter((path) -> !isInside(path, paths)).distinct().toList();
	}

	private static boolean isInside(String path, Collection<String> folders) {
		return folders.stream().anyMatch((folder) -> path.startsWith(folder + "/"));
	}

	/**
	 * A path that a host needs.
	 *
	 * @param isData whether a service writes to it
	 * @param replaces whether what the host has there is set aside
	 */
	private record Use(NodeName host, String path, boolean isData, boolean replaces) {

		Use and(Use other) {
			return new Use(this.host, this.path, this.isData || other.isData, this.replaces || other.replaces);
		}

	}

}
