package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the {@link UsedPaths} a move or a backup copies, and which ones stay.
 */
public final class FolderSelector {

	static final String LEFT = "the request leaves it";

	private final UsedPaths used;

	/** Why each path stays. */
	private final Map<String, String> staying = new TreeMap<>();

	private final Set<String> missing = new LinkedHashSet<>();

	/** The place in the copy for each path that has one. */
	private final Map<String, String> copies = new HashMap<>();

	/** The paths in this project's folder that other projects own, with their names. */
	private final Map<String, String> foreign;

	private final List<String> leave;

	/** The real paths of the entries of {@link #leave} that lie behind a mounted link. */
	private final List<String> linked = new ArrayList<>();

	private final Predicate<String> isShared;

	/**
	 * Classifies the paths of a selection.
	 * @param applied the layout with which somebody last applied the project, if any
	 */
	FolderSelector(MoveSelection selection, @Nullable ProjectLayout applied, Predicate<String> isShared) {
		this.leave = selection.order().leave();
		this.isShared = isShared;
		this.used = new UsedPaths(selection, applied);
		this.foreign = this.used.ofOtherProjects(selection);
		paths().forEach(this::classify);
	}

	/** Creates the selector for a backup, which also copies the shared folders. */
	public static FolderSelector ofBackup(MoveSelection selection, @Nullable ProjectLayout applied) {
		return new FolderSelector(selection, applied, (path) -> false);
	}

	/**
	 * Includes a folder of another project in the copy if this project has files in it.
	 * @param files returns the paths of this project's files. It reads the disk, so this
	 * method calls it only if there is such a folder
	 */
	public void keep(Supplier<List<String>> files) {
		List<String> own = this.foreign.isEmpty() ? List.of() : files.get();
		this.foreign.keySet().removeIf((path) -> own.stream().anyMatch((file) -> UnixPaths.isIn(file, List.of(path))));
	}

	private void classify(String path) {
		if (UnixPaths.isIn(path, this.leave)) {
			this.staying.put(path, LEFT);
		}
		else if (this.isShared.test(path)) {
			this.staying.put(path, "all hosts share it");
		}
		else if (HostPaths.isOfHost(path)) {
			this.staying.put(path, "each host has its own");
		}
	}

	/** Returns the paths that may be copied. A folder comes before everything in it. */
	private Set<String> paths() {
		Set<String> paths = this.used.all();
		paths.removeAll(this.staying.keySet());
		return paths;
	}

	/** Inspects some volumes of the source, and the paths that may be copied. */
	public DiskSurvey survey(DataHost source, List<String> volumes, int seconds) {
		Set<String> paths = paths();
		// Inspect the mounts in /run and the like, to tell sockets from data.
		this.used.mounted()
			.keySet()
			.stream()
			.filter((path) -> HostPaths.isOfRuntime(path) && !UnixPaths.isIn(path, this.leave))
			.forEach(paths::add);
		return this.used.survey(source, paths, volumes, seconds);
	}

	/**
	 * Returns the folders to copy.
	 * @param node the target, or {@code null} for a backup
	 * @return the folders, none of them inside another one
	 */
	public List<MovedFolder> choose(DiskSurvey source, DiskSurvey target, @Nullable NodeName node) {
		List<MovedFolder> folders = pick(source, target, node);
		while (followLinks(folders, source)) {
			folders = pick(source, target, node);
		}
		List<String> copied = folders.stream().map(MovedFolder::path).toList();
		this.used.mounted().keySet().forEach((path) -> account(path, copied, source, node == null));
		// Copy another project's data after all if one of this project's links leads
		// there.
		this.foreign.keySet().removeIf((path) -> this.used.overlaps(path) || !UnixPaths.isIn(path, copied));
		this.foreign.forEach((path, project) -> this.staying.put(path, "it belongs to the project " + project));
		this.leave.stream()
			.filter((path) -> UnixPaths.isIn(path, copied))
			.forEach((path) -> this.staying.put(path, LEFT));
		return folders;
	}

	/** Finds a mounted path in the copy, or notes why it is not there. */
	private void account(String path, List<String> copied, DiskSurvey source, boolean isBackup) {
		DiskSurvey.Entry entry = source.get(path);
		String real = UsedPaths.resolve(path, copied, source);
		if (!real.equals(path)) {
			this.leave.stream()
				.filter((left) -> left.startsWith(path + "/"))
				.forEach((left) -> this.linked.add(real + left.substring(path.length())));
		}
		// A link stays for the same reason as its target.
		Optional.ofNullable(this.staying.get(real)).ifPresent((reason) -> this.staying.putIfAbsent(path, reason));
		if (UnixPaths.isIn(path, this.leave) || UnixPaths.isIn(real, this.leave)) {
			this.staying.put(path, LEFT);
		}
		else if (entry.isSpecial()) {
			this.staying.putIfAbsent(path, "it is a socket or a device");
		}
		else if (entry.exists() && UnixPaths.isIn(real, copied)) {
			this.copies.put(path, new MovedFolder(real, false).tree());
		}
		else if (!entry.exists() && !this.staying.containsKey(path)) {
			this.staying.put(path, "its host does not have it");
			this.missing
				.add("A container mounts " + path + ", which its host does not have, or which is a broken link.");
		}
		else if (HostPaths.isInVolume(path) && (isBackup || isWritten(path))) {
			this.missing.add("A container mounts " + path + " as a folder: take that volume by its name, and "
					+ howToLeave(isBackup));
		}
		else if (isBackup && !HostPaths.isOfKernel(real)) {
			this.missing.add("A container mounts " + path + ", which belongs to its host, and is not saved: "
					+ "if it has no data of yours, name its mount in the label " + Labels.BACKUP_LEAVE
					+ ". A single backup can also leave it out (--leave " + path + ").");
		}
	}

	/** The nightly backup has no {@code --leave}, and a move reads no label. */
	private static String howToLeave(boolean isBackup) {
		return isBackup ? "name this mount in the label " + Labels.BACKUP_LEAVE + "."
				: "leave this path out (--leave).";
	}

	/** Returns the paths that the copy leaves out of the chosen folders. */
	public List<String> left() {
		return Stream.of(this.leave, this.linked, this.foreign.keySet()).flatMap(Collection::stream).toList();
	}

	/**
	 * Returns the values of {@code --leave} that match none of the selection's volumes
	 * and paths, and no file inside those paths.
	 */
	public List<String> unmatched(DataHost source, MoveSelection selection) {
		Set<String> all = this.used.all();
		List<String> rest = new ArrayList<>(this.leave);
		rest.removeIf((left) -> all.stream().anyMatch((path) -> UnixPaths.isIn(path, List.of(left)))
				|| selection.volumes().stream().anyMatch((volume) -> volume.name().equals(left)));
		List<String> inside = rest.stream().filter((left) -> UnixPaths.isIn(left, all)).distinct().toList();
		if (!inside.isEmpty()) {
			rest.removeAll(DiskSurvey.of(source, new DiskSurvey.Question(inside, 0)).entries().keySet());
		}
		return rest;
	}

	/** Tells what happens to a mounted path, after {@link #choose}. */
	MountReport.Fate fateOf(String path) {
		String reason = this.staying.get(path);
		return this.copies.containsKey(path) ? new MountReport.Fate(this.copies.get(path), null)
				: (reason != null) ? MountReport.Fate.stays(reason) : MountReport.Fate.UNKNOWN;
	}

	/** Adds the targets of the folders' links, and returns whether any is new. */
	private boolean followLinks(List<MovedFolder> folders, DiskSurvey source) {
		List<String> added = this.used.followLinks(paths(), folders, source, this.missing::add);
		added.forEach(this::classify);
		return !added.isEmpty();
	}

	/** Whether a container can write to a folder, or to a part of it. */
	public boolean isWritten(String folder) {
		return this.used.isWritten(folder);
	}

	/** Returns the messages about the data that the chosen folders lack. */
	public List<String> missing() {
		return List.copyOf(this.missing);
	}

	private List<MovedFolder> pick(DiskSurvey source, DiskSurvey target, @Nullable NodeName node) {
		List<MovedFolder> folders = new ArrayList<>();
		for (String path : paths()) {
			DiskSurvey.Entry here = source.get(path);
			DiskSurvey.Entry there = target.get(path);
			boolean isMounted = this.used.mounted().containsKey(path);
			if (!here.exists() || UnixPaths.isIn(path, folders.stream().map(MovedFolder::path).toList())
					|| !(isMounted || this.used.hasComposeFile(source))) {
				continue;
			}
			String inside = this.staying.keySet()
				.stream()
				.filter((other) -> node != null && other.startsWith(path + "/") && !UnixPaths.isIn(other, this.leave))
				.findFirst()
				.orElse(null);
			String reason = (inside != null && !isMounted) ? "it has the compose file, but also " + inside
					: reasonToStay(path, here, there, node);
			if (reason != null) {
				this.staying.put(path, reason);
			}
			else if (there.hasContent()) {
				throw hasFiles(node, path);
			}
			else if (inside != null) {
				throw DataHost.refusal(inside + " stays, but lies in " + path
						+ ", which comes along: leave both (--leave " + path + ")");
			}
			else {
				folders.add(new MovedFolder(path, !there.exists() || !here.folder()));
			}
		}
		return folders;
	}

	static EngineException hasFiles(@Nullable NodeName node, String path) {
		return DataHost
			.refusal(node + " already has files in " + path + ", perhaps old ones, and a move never writes over files: "
					+ "remove them there, or let the containers use them instead (--leave " + path + ")");
	}

	private @Nullable String reasonToStay(String path, DiskSurvey.Entry here, DiskSurvey.Entry there,
			@Nullable NodeName node) {
		if (here.isSpecial()) {
			return "it is a socket or a device";
		}
		if (here.identity().equals(there.identity())) {
			return "both hosts have the very same one";
		}
		if (!this.used.mounted().containsKey(path)) {
			return there.hasContent() ? "it has the compose file, and " + node + " has other files there" : null;
		}
		boolean isOfSystem = HostPaths.isOfSystem(path) && !this.used.mounted().getOrDefault(path, false);
		return (isOfSystem && there.hasContent()) ? "the containers only read it, and " + node + " has its own" : null;
	}

	/** Returns why each path stays. */
	public Map<String, String> staying() {
		return this.staying;
	}

	/** Whether a listed container mounts a folder, a part of it, or a folder above it. */
	static boolean uses(ContainerSummary row, MovedFolder folder) {
		return uses(row, folder, List.of());
	}

	/** Whether a container uses a folder, apart from the paths that stay behind. */
	static boolean uses(ContainerSummary row, MovedFolder folder, List<String> left) {
		return MovedFolder.bindsOf(row).anyMatch((bind) -> {
			String path = MovedFolder.pathOf(bind);
			return (UnixPaths.isIn(path, List.of(folder.path())) && !UnixPaths.isIn(path, left))
					|| (bind.isWritable() && UnixPaths.isIn(folder.path(), List.of(path)));
		});
	}

}
