package com.deblox.dockermod.moves;

import java.util.ArrayList;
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
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Decides which folders and files of the source come along, and which ones stay.
 */
final class FolderChoice {

	/** They describe a running host, or belong to its daemon. */
	private static final List<String> OF_HOST = List.of("/", "/proc", "/sys", "/dev", "/run", "/var/run",
			"/var/lib/docker");

	/** A container that only reads them means those of any host. */
	private static final List<String> OF_SYSTEM = List.of("/etc", "/usr", "/lib", "/lib64", "/bin", "/sbin", "/boot",
			"/var/log");

	/** The paths that the containers mount, and whether any of them writes there. */
	private final Map<String, Boolean> mounted = new TreeMap<>();

	/** The reasons, by path. */
	private final Map<String, String> staying = new TreeMap<>();

	private final @Nullable Layout layout;

	FolderChoice(Selection selection, Predicate<String> isShared) {
		selection.containers()
			.stream()
			.flatMap(Folder::bindsOf)
			.forEach(
					(bind) -> this.mounted.merge(Folder.pathOf(bind), bind.path("RW").asBoolean(), Boolean::logicalOr));
		selection.volumes()
			.stream()
			.map(VolumeStorage::of)
			.filter((storage) -> storage.kind() == VolumeStorage.Kind.FOLDER)
			.forEach((storage) -> this.mounted.put(UnixPaths.clean(storage.folder()), true));
		this.layout = findLayout(selection);
		for (String path : paths()) {
			if (UnixPaths.isIn(path, selection.order().leave())) {
				this.staying.put(path, "the request leaves it");
			}
			else if (isShared.test(path)) {
				this.staying.put(path, "all hosts share it");
			}
			else if (UnixPaths.isIn(path, OF_HOST)) {
				this.staying.put(path, "each host has its own");
			}
		}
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
		if (this.layout != null) {
			paths.add(this.layout.folder());
		}
		paths.removeAll(this.staying.keySet());
		return paths;
	}

	private static String composeFile(Layout layout) {
		return UnixPaths.clean(layout.folder() + "/" + layout.composeFiles().getFirst());
	}

	/** Returns the paths about which the choice needs a survey. */
	List<String> questions() {
		return Stream.concat(paths().stream(), Stream.ofNullable(this.layout).map(FolderChoice::composeFile))
			.distinct()
			.toList();
	}

	/**
	 * Returns the folders that come along.
	 * @param source the survey of the source
	 * @param target the survey of the target
	 * @param node the target, or {@code null} for a backup
	 * @return the folders, none of them inside another one
	 */
	List<Folder> choose(Survey source, Survey target, @Nullable NodeName node) {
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
				.filter((other) -> other.startsWith(path + "/"))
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
		boolean isOfSystem = UnixPaths.isIn(path, OF_SYSTEM) && !this.mounted.getOrDefault(path, false);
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
