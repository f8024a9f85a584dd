package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.jspecify.annotations.Nullable;

/**
 * Finds the paths of the source that a selection uses: its mounts, the files of its
 * compose project, and the targets of their symbolic links.
 */
final class UsedPaths {

	private static final int MOST_LINKS = 8;

	/** The paths that the containers mount, and whether any of them writes there. */
	private final Map<String, Boolean> mounted = new TreeMap<>();

	/** The files that compose reads. They can be links to others. */
	private final Set<String> projectFiles = new TreeSet<>();

	/** The targets of symbolic links, and the files of compose outside its folder. */
	private final Set<String> further = new TreeSet<>();

	private final @Nullable ProjectLayout layout;

	UsedPaths(MoveSelection selection, @Nullable ProjectLayout applied) {
		List<String> leave = selection.order().leave();
		selection.containers()
			.stream()
			.flatMap(MovedFolder::bindsOf)
			.forEach((bind) -> this.mounted.merge(MovedFolder.pathOf(bind), bind.isWritable(), Boolean::logicalOr));
		selection.volumes()
			.stream()
			.filter((volume) -> HostVolumes.isFolder(volume) && !leave.contains(volume.name()))
			.forEach((volume) -> this.mounted.put(UnixPaths.clean(VolumeStorage.of(volume.json()).folder()), true));
		ProjectLayout layout = findLayout(selection, applied);
		this.layout = layout;
		if (layout != null) {
			Stream.of(layout.composeFiles(), layout.envFiles(), List.of(".env"))
				.flatMap(List::stream)
				.forEach((name) -> this.projectFiles.add(UnixPaths.clean(layout.folder() + "/" + name)));
			this.projectFiles.stream()
				.filter((file) -> !UnixPaths.isIn(file, List.of(layout.folder())))
				.forEach(this.further::add);
		}
	}

	/**
	 * Finds the folder of the compose files. It ignores the containers of users, who
	 * could forge the labels to reach any file of the host.
	 */
	private static @Nullable ProjectLayout findLayout(MoveSelection selection, @Nullable ProjectLayout applied) {
		return selection.containers()
			.stream()
			.filter((container) -> selection.isProject() && container.owner().isEmpty())
			.flatMap((container) -> Stream.ofNullable(ProjectLayout.ofLabels(container.labels())))
			.map((labelled) -> (applied != null && !labelled.hasFilesOnHost()
					&& labelled.folder().equals(applied.folder())) ? applied : labelled)
			.filter(ProjectLayout::hasFilesOnHost)
			.findFirst()
			.orElse(null);
	}

	/** Returns all paths. A folder comes before everything in it. */
	Set<String> all() {
		Set<String> paths = new TreeSet<>(this.mounted.keySet());
		paths.addAll(this.further);
		if (this.layout != null) {
			paths.add(this.layout.folder());
		}
		return paths;
	}

	/** Returns the paths that containers mount, and whether any of them writes there. */
	Map<String, Boolean> mounted() {
		return this.mounted;
	}

	/**
	 * Finds the paths in this project's folder that only other projects use, and write
	 * to. A project counts only if its compose files lie in that folder too, because a
	 * tool from elsewhere may just mount this project's files.
	 * @return the name of the project for each path
	 */
	Map<String, String> ofOtherProjects(MoveSelection selection) {
		Map<String, String> foreign = new TreeMap<>();
		ProjectLayout own = this.layout;
		for (ContainerSummary row : selection.others()) {
			ProjectLayout other = ProjectLayout.ofLabels(row.labels());
			String project = row.label(Labels.PROJECT);
			if (own != null && other != null && UnixPaths.isIn(other.folder(), List.of(own.folder()))
					&& !project.equals(selection.order().name()) && DataHost.owner(row).isEmpty()) {
				MovedFolder.bindsOf(row)
					.filter(MountPoint::isWritable)
					.map(MovedFolder::pathOf)
					.filter((path) -> path.startsWith(own.folder() + "/"))
					.forEach((path) -> foreign.put(path, project));
			}
		}
		foreign.keySet().removeIf(this::overlaps);
		return foreign;
	}

	/** Whether the selection uses a path, a part of it, or a mounted folder above it. */
	boolean overlaps(String path) {
		return UnixPaths.isIn(path, this.mounted.keySet())
				|| Stream.of(this.mounted.keySet(), this.projectFiles, this.further)
					.flatMap(Set::stream)
					.anyMatch((used) -> UnixPaths.isIn(used, List.of(path)));
	}

	/** Whether a container can write to a folder, or to a part of it. */
	boolean isWritten(String folder) {
		return this.mounted.entrySet()
			.stream()
			.anyMatch((mount) -> mount.getValue() && UnixPaths.isIn(mount.getKey(), List.of(folder)));
	}

	/**
	 * Whether the host has the compose file. Compose may have run on a laptop, in a
	 * folder whose path this host has by chance.
	 */
	boolean hasComposeFile(DiskSurvey source) {
		return this.layout != null && source.get(composeFile(this.layout)).exists();
	}

	private static String composeFile(ProjectLayout layout) {
		return UnixPaths.clean(layout.folder() + "/" + layout.composeFiles().getFirst());
	}

	/**
	 * Inspects some paths of the source, and those to which their links lead.
	 * @param volumes the names of the volumes to measure, too
	 * @param seconds the time for adding up sizes
	 */
	DiskSurvey survey(DataHost source, Set<String> paths, List<String> volumes, int seconds) {
		Set<String> sources = new LinkedHashSet<>(volumes);
		sources.addAll(paths);
		sources.addAll(this.projectFiles);
		DiskSurvey survey = DiskSurvey.EMPTY;
		boolean hasMore = !sources.isEmpty() || seconds > 0;
		for (int round = 0; hasMore && round < MOST_LINKS; round++) {
			survey = DiskSurvey.of(source, new DiskSurvey.Question(List.copyOf(sources), seconds));
			hasMore = sources.addAll(
					survey.entries().values().stream().flatMap((entry) -> Stream.ofNullable(entry.link())).toList());
		}
		return survey;
	}

	/** Follows the links inside the copied folders to the real path of some data. */
	static String resolve(String path, List<String> copied, DiskSurvey source) {
		String real = path;
		for (int i = 0; i < MOST_LINKS && UnixPaths.isIn(real, copied) && !copied.contains(real); i++) {
			real = Objects.requireNonNullElse(source.get(real).link(), real);
		}
		return real;
	}

	/**
	 * Adds the targets of links, because a folder's copy has only the links themselves.
	 * @param paths the paths that may be copied
	 * @param folders the folders that are copied
	 * @param missing gets a message for each link that leads nowhere
	 * @return the new paths
	 */
	List<String> followLinks(Set<String> paths, List<MovedFolder> folders, DiskSurvey source,
			Consumer<String> missing) {
		List<String> added = new ArrayList<>();
		for (String path : Stream.concat(paths.stream(), this.projectFiles.stream()).toList()) {
			String link = source.get(path).link();
			if (link == null || folders.stream().noneMatch((folder) -> path.startsWith(folder.path() + "/"))) {
				continue;
			}
			if (!source.get(link).identity().equals(source.get(path).identity())) {
				missing.accept(
						path + " is a symbolic link that the node cannot follow: give the link an absolute target.");
			}
			else if (this.further.add(link)) {
				if (this.mounted.containsKey(path)) {
					this.mounted.merge(link, this.mounted.getOrDefault(path, false), Boolean::logicalOr);
				}
				added.add(link);
			}
		}
		return added;
	}

}
