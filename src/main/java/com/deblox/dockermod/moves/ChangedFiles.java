package com.deblox.dockermod.moves;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.engine.DockerPath;
import com.deblox.dockermod.engine.EngineResponse;
import com.deblox.dockermod.engine.Streaming;
import com.deblox.dockermod.recreation.Containers;
import com.deblox.dockermod.recreation.CopiedFiles;
import com.deblox.dockermod.recreation.DaemonError;
import tools.jackson.databind.JsonNode;

/**
 * The files that a container has changed outside its mounts. Docker's API copies them one
 * by one, and cannot remove a file: one that the container removed from its image is back
 * at the target.
 */
final class ChangedFiles {

	/** Each one keeps the project away for two more requests. */
	private static final int MOST = 1_000;

	private static final int CHANGED = 0;

	private static final int ADDED = 1;

	private static final int REMOVED = 2;

	/** The daemon mounts it for {@code --init}, and does not list this mount. */
	private static final String INIT = "/sbin/docker-init";

	private static final int NOT_FOUND = 404;

	private ChangedFiles() {
	}

	static void check(Host source, JsonNode container, Consumer<String> warn) {
		JsonNode changes = source.containers().changes(Containers.idOf(container));
		changes.valueStream()
			.filter((change) -> change.path("Kind").asInt() == REMOVED)
			.findFirst()
			.ifPresent((change) -> warn.accept(
					Containers.nameOf(container) + " gets back the files that it has removed from its image, such as "
							+ change.path("Path").asString("") + "."));
		int count = choose(changes, mountsOf(container)).size();
		if (count > MOST) {
			throw Host.refusal(Containers.nameOf(container) + " has changed " + count
					+ " files and folders outside its volumes, " + "and a move takes " + MOST
					+ ": create the container again, or give these files a volume");
		}
	}

	private static List<String> mountsOf(JsonNode container) {
		return Stream
			.concat(container.path("Mounts").valueStream().map((mount) -> mount.path("Destination").asString("")),
					container.path("HostConfig").path("Tmpfs").propertyNames().stream())
			.toList();
	}

	/**
	 * Chooses the paths to copy. A new folder is copied as a whole, unless it has a mount
	 * in it, whose files would come along.
	 * @param changes the changes, as the daemon lists them
	 * @param mounts the paths of the container's mounts
	 * @return the paths, and whether each one is new
	 */
	static Map<String, Boolean> choose(JsonNode changes, List<String> mounts) {
		NavigableMap<String, Integer> kinds = new TreeMap<>();
		changes.forEach((change) -> kinds.put(change.path("Path").asString(""), change.path("Kind").asInt()));
		Map<String, Boolean> chosen = new LinkedHashMap<>();
		kinds.forEach((path, kind) -> {
			boolean hasChanges = Objects.toString(kinds.higherKey(path + "/"), "").startsWith(path + "/");
			boolean hasMount = mounts.stream().anyMatch((mount) -> Folder.isIn(mount, List.of(path)));
			if ((kind == ADDED || (kind == CHANGED && !hasChanges)) && !hasMount && !Folder.isIn(path, mounts)
					&& !isBelow(path, chosen.keySet())) {
				chosen.put(path, kind == ADDED);
			}
		});
		return chosen;
	}

	private static boolean isBelow(String path, Set<String> folders) {
		return Stream.iterate(Folder.parent(path), (folder) -> !folder.equals("/"), Folder::parent)
			.anyMatch(folders::contains);
	}

	/** Copies the files of a stopped container into its copy. */
	static void copy(Host source, JsonNode container, Host target, String copy) {
		String id = Containers.idOf(container);
		CopiedFiles files = new CopiedFiles(source.containers());
		JsonNode changes = source.containers().changes(id);
		List<String> mounts = mountsOf(container);
		if (container.path("HostConfig").path("ReadonlyRootfs").asBoolean() || choose(changes, mounts).isEmpty()) {
			return;
		}
		// a mount in /var/run shows as a new file in /run
		List<String> resolved = Stream
			.concat(mounts.stream(),
					Stream.of(INIT).filter((path) -> container.path("HostConfig").path("Init").asBoolean()))
			.map((mount) -> files.resolve(id, mount))
			.toList();
		choose(changes, resolved).forEach((path, isNew) -> {
			// a changed folder of the image can be large, and has no changed file here
			if (isNew || files.isFile(id, path)) {
				copy(source, archive(id, path), target, archive(copy, Folder.parent(path)));
			}
		});
	}

	private static void copy(Host source, DockerPath from, Host target, DockerPath to) {
		EngineResponse archive;
		try {
			archive = source.stream("GET", from, Streaming.ANSWER, null);
		}
		catch (DaemonError ex) {
			if (ex.status() == NOT_FOUND) {
				// the daemon lists some files that it only mounts
				return;
			}
			throw ex;
		}
		try (archive) {
			target.stream("PUT", to, Streaming.of(archive.body()), null).close();
		}
	}

	private static DockerPath archive(String id, String path) {
		return DockerPath.of("containers", id, "archive").with("path", path);
	}

}
