package com.deblox.dockermod.restarts;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.recreation.Containers;
import com.deblox.dockermod.recreation.CopiedFiles;
import tools.jackson.databind.JsonNode;

/**
 * The files that a client copied into a container before its first start, such as the
 * configs of compose. No spec names them. Other versions read the name of the component.
 *
 * @param archives a tar archive of each file, by its path
 */
record InitialFiles(Map<String, byte[]> archives) {

	private static final int MOST_PATHS = 200;

	private static final int MOST_BYTES = 256 * 1024;

	/**
	 * Reads the files of an inspected container that has never run.
	 * @return the files, packed; an empty text if it has none
	 * @throws EngineException if they are too large
	 */
	static String read(JsonNode container, Containers containers) {
		String id = Containers.idOf(container);
		List<String> mounts = container.path("Mounts")
			.valueStream()
			.map((mount) -> mount.path("Destination").asString("") + "/")
			.toList();
		List<String> paths = containers.changes(id)
			.valueStream()
			.map((change) -> change.path("Path").asString(""))
			.filter((path) -> mounts.stream().noneMatch((path + "/")::startsWith))
			.toList();
		CopiedFiles files = new CopiedFiles(containers);
		Map<String, byte[]> archives = new TreeMap<>();
		long bytes = 0;
		for (String path : paths) {
			long size = files.size(id, path);
			bytes += Math.max(size, 0);
			if (paths.size() > MOST_PATHS || bytes > MOST_BYTES) {
				throw Portability.refusal("the files that were copied into it are more than " + MOST_PATHS
						+ " paths or " + MOST_BYTES / 1024 + " KB", "put them into its image");
			}
			if (size >= 0) {
				archives.put(path, files.read(id, path));
			}
		}
		return archives.isEmpty() ? "" : Packing.pack(new InitialFiles(archives));
	}

	/** Writes packed files into a new container. */
	static void write(String packed, String id, Containers containers) {
		if (!packed.isEmpty()) {
			Map<String, byte[]> archives = Packing.unpack(packed, InitialFiles.class).archives();
			new CopiedFiles(containers).write(id, archives.keySet(),
					(path) -> Objects.requireNonNull(archives.get(path)));
		}
	}

}
