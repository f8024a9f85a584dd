package com.deblox.dockermod.features.backups.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostPaths;

/**
 * Divides the folders of a project among its hosts. A host gets those that its containers
 * mount, and the home all others. A restore replaces only what a service writes to, and
 * what the project reads in its own folder, so a checkout keeps its other files.
 */
public record FolderTargets(RestoreRequest request, StartFacts facts, ReplicaHosts hosts) {

	/** Returns the paths that the archive should have, and refuses unsafe ones. */
	public List<String> wantedPaths() {
		List<String> saved = outermost(this.request.folders());
		saved.forEach((path) -> RestoreRefusals.checkPath(path, saved));
		return wanted().stream().map(Use::path).toList();
	}

	/** Returns the paths that each host needs, as far as the archive has them. */
	public Map<NodeName, List<String>> pathsByHost() {
		return uses().stream()
			.collect(Collectors.groupingBy(Use::host, LinkedHashMap::new,
					Collectors.mapping(Use::path, Collectors.toList())));
	}

	/** Returns each folder with the copy of a database, on the hosts that get it. */
	public List<HostItem> databases() {
		return this.request.databaseFolders()
			.stream()
			.flatMap((mount) -> Stream.concat(Stream.of(useOf(mount)), wanted().stream())
				.filter((use) -> UnixPaths.isIn(use.path(), List.of(mount.source())))
				.map((use) -> new HostItem(use.host(), mount.source())))
			.distinct()
			.toList();
	}

	/** Whether a mount gets the archive's data in any case, because its host has none. */
	public boolean fills(DataMount mount) {
		Use use = useOf(mount);
		return uses().contains(use) && !UnixPaths.isIn(use.path(), unsaved().toList())
				&& !this.facts.hosts().at(use.host(), use.path()).hasContent();
	}

	private List<Use> uses() {
		List<String> saved = outermost(this.request.folders());
		List<String> absent = wantedPaths().stream().filter(this.facts.hosts().archive().lacks()::get).toList();
		return wanted().stream().filter((use) -> saved.contains(use.path()) || !absent.contains(use.path())).toList();
	}

	private List<Use> wanted() {
		List<String> saved = outermost(this.request.folders());
		List<Use> uses = new ArrayList<>(this.request.mounts()
			.stream()
			.filter((mount) -> mount.isFolder() && !mount.tree().isEmpty())
			.map(this::useOf)
			.toList());
		saved.stream()
			.filter((path) -> this.request.liesIn(path) || uses.stream().noneMatch((use) -> use.path().equals(path)))
			.toList()
			.forEach((path) -> uses.add(new Use(this.request.home(), path, false, isUndo())));
		if (this.request.options().replaces() && this.facts.project().layout().hasFilesOnHost()) {
			this.facts.project()
				.files()
				.keySet()
				.stream()
				.filter((name) -> !this.facts.deploy().model().mayWrite(name))
				.forEach((name) -> uses
					.add(new Use(this.request.home(), this.facts.project().pathOf(name), false, true)));
		}
		uses.removeIf((use) -> !UnixPaths.isIn(use.path(), saved) || this.request.isLeft(use.path()));
		return uses;
	}

	private boolean isUndo() {
		return this.request.manifest().isFormerData();
	}

	private Use useOf(DataMount mount) {
		boolean isData = !mount.isReadOnlyIn(this.facts.deploy().model());
		return new Use(
				this.facts.shared().contains(mount.source()) ? this.request.home() : this.hosts.of(mount.container()),
				mount.source(), isData, this.request.options().replacesDataOf(List.of(mount.service()))
						&& (isData || isUndo() || isOwn(mount.source())));
	}

	private boolean isOwn(String path) {
		return UnixPaths.isIn(path, List.of(this.facts.project().layout().folder()));
	}

	/** Decides what one of the hosts in {@link #pathsByHost()} gets. */
	public PlannedFolders on(NodeName host, RestoreNotes notes) {
		HostFacts disks = this.facts.hosts();
		List<Use> all = uses();
		Map<String, Use> uses = all.stream()
			.filter((use) -> use.host().equals(host))
			.collect(Collectors.toMap(Use::path, Function.identity(), Use::and, TreeMap::new));
		disks.remaps().get(host).checkRestore(outermost(uses.keySet()));
		List<Use> written = uses.values().stream().filter((use) -> isWritten(use, uses.keySet(), notes)).toList();
		List<String> paths = outermost(written.stream().map(Use::path).toList());
		if (paths.isEmpty()) {
			return new PlannedFolders(host, List.of(), List.of(), List.of());
		}
		List<String> replaced = outermost(written.stream()
			.filter((use) -> use.replaces() && disks.at(host, use.path()).exists())
			.map(Use::path)
			.toList());
		List<String> left = new ArrayList<>();
		this.request.options().leave().stream().filter((path) -> path.startsWith("/")).forEach(left::add);
		// the data of other hosts and services
		all.stream()
			.filter(Use::isData)
			.map(Use::path)
			.filter((path) -> isInside(path, paths)
					&& written.stream().noneMatch((use) -> UnixPaths.isIn(use.path(), List.of(path))))
			.forEach(left::add);
		// what the backup has left out must not vanish with the folder around it
		unsaved().filter((path) -> isInside(path, replaced)).forEach(left::add);
		return new PlannedFolders(host,
				paths.stream().map((path) -> PlannedFolders.folderAt(host, path, disks)).toList(), replaced, left);
	}

	private Stream<String> unsaved() {
		return Stream.concat(this.request.manifest().leftOut().stream(),
				this.request.mounts().stream().filter((mount) -> mount.tree().isEmpty()).map(DataMount::source));
	}

	private boolean isWritten(Use use, Set<String> needed, RestoreNotes notes) {
		DiskSurvey.Entry there = this.facts.hosts().at(use.host(), use.path());
		boolean hasComposeFiles = this.request.liesIn(use.path());
		if (!there.hasContent()) {
			return true;
		}
		if (HostPaths.isOfSystem(use.path()) && !hasComposeFiles && !isOwn(use.path())) {
			notes.keepsOwn(use.host(), use.path(), there.folder() && this.request.wasWritten(use.path()));
			return false;
		}
		if (this.request.options().replaces()) {
			return use.replaces() || (hasComposeFiles && hasLostFolder(use.host(), needed));
		}
		if (use.isData() && !use.host().equals(this.request.home())) {
			throw RestoreRefusals.occupied(use.path(), use.host());
		}
		return use.host().equals(this.request.home());
	}

	private boolean hasLostFolder(NodeName host, Set<String> needed) {
		return this.facts.project()
			.layout()
			.composeFiles()
			.stream()
			.map(this.facts.project()::pathOf)
			.noneMatch((path) -> (needed.contains(path) && this.facts.hosts().at(host, path).exists())
					|| this.request.isLeft(path));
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
