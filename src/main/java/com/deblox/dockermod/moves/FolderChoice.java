package com.deblox.dockermod.moves;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.compose.Layout;
import com.deblox.dockermod.engine.Caller;
import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.engine.UnixPaths;
import com.deblox.dockermod.index.VolumeStorage;
import com.deblox.dockermod.recreation.Containers;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Decides which folders and files of the source come along, and which ones stay.
 */
final class FolderChoice {

	/** They describe a running host, or belong to its daemon. */
	private static final List<String> OF_HOST = List.of("/", "/proc", "/sys", "/dev", "/run", "/var/run",
			"/var/lib/docker");

	private static final String REMOVABLE_DISKS = "/run/media/";

	private static final String VOLUMES = "/var/lib/docker/volumes/";

	private static final int MOST_LINKS = 8;

	/** A container that only reads them means those of any host. */
	private static final List<String> OF_SYSTEM = List.of("/etc", "/usr", "/lib", "/lib64", "/bin", "/sbin", "/boot",
			"/var/log");

	/** The paths that the containers mount, and whether any of them writes there. */
	private final Map<String, Boolean> mounted = new TreeMap<>();

	/** The reasons, by path. */
	private final Map<String, String> staying = new TreeMap<>();

	/** The files that compose reads. They can be links to others. */
	private final Set<String> projectFiles = new TreeSet<>();

	/** The ends of symbolic links, and the files of compose outside its folder. */
	private final Set<String> further = new TreeSet<>();

	private final Set<String> missing = new LinkedHashSet<>();

	private final List<String> leave;

	private final Predicate<String> isShared;

	private final @Nullable Layout layout;

	FolderChoice(Selection selection, Predicate<String> isShared) {
		this.leave = selection.order().leave();
		this.isShared = isShared;
		selection.containers()
			.stream()
			.flatMap(Folder::bindsOf)
			.forEach(
					(bind) -> this.mounted.merge(Folder.pathOf(bind), bind.path("RW").asBoolean(), Boolean::logicalOr));
		selection.volumes()
			.stream()
			.filter((volume) -> Volumes.isFolder(volume) && !this.leave.contains(Containers.nameOf(volume)))
			.forEach((volume) -> this.mounted.put(UnixPaths.clean(VolumeStorage.of(volume).folder()), true));
		Layout layout = findLayout(selection);
		this.layout = layout;
		if (layout != null) {
			Stream.of(layout.composeFiles(), layout.envFiles(), List.of(".env"))
				.flatMap(List::stream)
				.forEach((name) -> this.projectFiles.add(UnixPaths.clean(layout.folder() + "/" + name)));
			this.projectFiles.stream()
				.filter((file) -> !UnixPaths.isIn(file, List.of(layout.folder())))
				.forEach(this.further::add);
		}
		paths().forEach(this::classify);
	}

	/** A backup also takes the folders that hosts share. */
	static FolderChoice ofBackup(Selection selection) {
		return new FolderChoice(selection, (path) -> false);
	}

	private void classify(String path) {
		if (UnixPaths.isIn(path, this.leave)) {
			this.staying.put(path, "the request leaves it");
		}
		else if (this.isShared.test(path)) {
			this.staying.put(path, "all hosts share it");
		}
		else if (isOfHost(path)) {
			this.staying.put(path, "each host has its own");
		}
	}

	static boolean isOfHost(String path) {
		return UnixPaths.isIn(path, OF_HOST) && !path.startsWith(REMOVABLE_DISKS);
	}

	static boolean isOfSystem(String path) {
		return UnixPaths.isIn(path, OF_SYSTEM);
	}

	/** Users can write any label, so their containers never lead to files of the host. */
	private static @Nullable Layout findLayout(Selection selection) {
		return selection.containers()
			.stream()
			.filter((container) -> selection.isProject() && Host.label(container, Caller.OWNER).isEmpty())
			.flatMap((container) -> Stream.ofNullable(Layout.ofLabels(container.path("Config").path("Labels"))))
			.filter(Layout::hasFilesOnHost)
			.findFirst()
			.orElse(null);
	}

	/** A folder comes before everything in it. */
	private Set<String> paths() {
		Set<String> paths = new TreeSet<>(this.mounted.keySet());
		paths.addAll(this.further);
		if (this.layout != null) {
			paths.add(this.layout.folder());
		}
		paths.removeAll(this.staying.keySet());
		return paths;
	}

	private static String composeFile(Layout layout) {
		return UnixPaths.clean(layout.folder() + "/" + layout.composeFiles().getFirst());
	}

	/**
	 * Looks at the paths of the source, and at those to which their links lead.
	 * @param volumes the names of the volumes to measure, too
	 * @param seconds the time for adding up sizes
	 */
	Survey survey(Host source, List<String> volumes, int seconds) {
		Set<String> sources = new LinkedHashSet<>(volumes);
		sources.addAll(paths());
		sources.addAll(this.projectFiles);
		Survey survey = Survey.EMPTY;
		boolean hasMore = !sources.isEmpty() || seconds > 0;
		for (int round = 0; hasMore && round < MOST_LINKS; round++) {
			survey = Survey.of(source, new Survey.Question(List.copyOf(sources), seconds));
			hasMore = sources.addAll(
					survey.entries().values().stream().flatMap((entry) -> Stream.ofNullable(entry.link())).toList());
		}
		return survey;
	}

	/**
	 * Returns the folders that come along.
	 * @param source the survey of the source
	 * @param target the survey of the target
	 * @param node the target, or {@code null} for a backup
	 * @return the folders, none of them inside another one
	 */
	List<Folder> choose(Survey source, Survey target, @Nullable NodeName node) {
		List<Folder> folders = pick(source, target, node);
		while (followLinks(folders, source)) {
			folders = pick(source, target, node);
		}
		this.mounted.forEach((path, isWritten) -> {
			if (!source.get(path).exists() && !this.staying.containsKey(path)) {
				this.missing
					.add("A container mounts " + path + ", which its host does not have, or which is a broken link.");
			}
			else if (isWritten && path.startsWith(VOLUMES) && !UnixPaths.isIn(path, this.leave)) {
				this.missing.add("A container mounts " + path
						+ " as a folder: take that volume by its name, and leave this path out (--leave).");
			}
		});
		return folders;
	}

	/**
	 * A copy of a folder has its links, and not their data. Returns whether more paths
	 * come along.
	 */
	private boolean followLinks(List<Folder> folders, Survey source) {
		boolean hasMore = false;
		for (String path : Stream.concat(paths().stream(), this.projectFiles.stream()).toList()) {
			String link = source.get(path).link();
			if (link == null || folders.stream().noneMatch((folder) -> path.startsWith(folder.path() + "/"))) {
				continue;
			}
			if (!source.get(link).identity().equals(source.get(path).identity())) {
				this.missing
					.add(path + " is a symbolic link that the node cannot follow: give the link an absolute target.");
			}
			else if (this.further.add(link)) {
				if (this.mounted.containsKey(path)) {
					this.mounted.merge(link, this.mounted.getOrDefault(path, false), Boolean::logicalOr);
				}
				classify(link);
				hasMore = true;
			}
		}
		return hasMore;
	}

	/** Whether a container can write to a folder, or to a part of it. */
	boolean isWritten(String folder) {
		return this.mounted.entrySet()
			.stream()
			.anyMatch((mount) -> mount.getValue() && UnixPaths.isIn(mount.getKey(), List.of(folder)));
	}

	/** Returns the sentences about the data that the chosen folders lack. */
	List<String> missing() {
		return List.copyOf(this.missing);
	}

	private List<Folder> pick(Survey source, Survey target, @Nullable NodeName node) {
		List<Folder> folders = new ArrayList<>();
		for (String path : paths()) {
			Survey.Entry here = source.get(path);
			Survey.Entry there = target.get(path);
			boolean isMounted = this.mounted.containsKey(path);
			if (!here.exists() || UnixPaths.isIn(path, folders.stream().map(Folder::path).toList())
					|| !(isMounted || hasComposeFile(source))) {
				continue;
			}
			String inside = this.staying.keySet()
				.stream()
				// a backup can leave out a part of a folder
				.filter((other) -> node != null && other.startsWith(path + "/"))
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
				throw Host.refusal(inside + " stays, but lies in " + path + ", which comes along: leave both (--leave "
						+ path + ")");
			}
			else {
				folders.add(new Folder(path, !there.exists() || !here.folder()));
			}
		}
		return folders;
	}

	static EngineException hasFiles(@Nullable NodeName node, String path) {
		return Host
			.refusal(node + " already has files in " + path + ", perhaps old ones, and a move never writes over files: "
					+ "remove them there, or let the containers use them instead (--leave " + path + ")");
	}

	/** Compose can have run on a laptop, in a folder that this host has by chance. */
	private boolean hasComposeFile(Survey source) {
		return this.layout != null && source.get(composeFile(this.layout)).exists();
	}

	private @Nullable String reasonToStay(String path, Survey.Entry here, Survey.Entry there, @Nullable NodeName node) {
		if (!here.folder() && !here.type().equals("f")) {
			return "it is a socket or a device";
		}
		if (here.identity().equals(there.identity())) {
			return "both hosts have the very same one";
		}
		if (!this.mounted.containsKey(path)) {
			return there.hasContent() ? "it has the compose file, and " + node + " has other files there" : null;
		}
		boolean isOfSystem = isOfSystem(path) && !this.mounted.getOrDefault(path, false);
		return (isOfSystem && there.hasContent()) ? "the containers only read it, and " + node + " has its own" : null;
	}

	Map<String, String> staying() {
		return this.staying;
	}

	/** Whether a listed container mounts a folder, a part of it, or a folder above it. */
	static boolean uses(JsonNode row, Folder folder) {
		return Folder.bindsOf(row).anyMatch((bind) -> {
			String path = Folder.pathOf(bind);
			return UnixPaths.isIn(path, List.of(folder.path()))
					|| (bind.path("RW").asBoolean() && UnixPaths.isIn(folder.path(), List.of(path)));
		});
	}

}
