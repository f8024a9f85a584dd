package com.deblox.dockermod.moves;

import java.util.Collection;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import org.springframework.util.StringUtils;

/**
 * A folder or a file of the source that comes along, to the same path.
 *
 * @param path its path on both hosts
 * @param isNew whether the move creates it at the target. Otherwise, the target has an
 * empty folder there, perhaps on a disk of its own
 */
record Folder(String path, boolean isNew) {

	String tree() {
		return "folders" + this.path;
	}

	Helper.Mount atSource() {
		return new Helper.Mount(this.path, tree(), false);
	}

	Helper.Mount atTarget() {
		String mounted = this.isNew ? parent(this.path) : this.path;
		return new Helper.Mount(mounted, "folders" + mounted, true);
	}

	static String parent(String path) {
		return path.substring(0, Math.max(1, path.lastIndexOf('/')));
	}

	static String clean(String path) {
		return StringUtils.cleanPath(path.replaceAll("/+", "/")).replaceFirst("(?<=.)/$", "");
	}

	/** Whether a path is one of some folders, or lies below one. */
	static boolean isIn(String path, Collection<String> folders) {
		return folders.stream().anyMatch((folder) -> path.equals(folder) || path.startsWith(folder + "/"));
	}

	/** Returns the bind mounts of a listed or inspected container. */
	static Stream<JsonNode> bindsOf(JsonNode container) {
		return container.path("Mounts").valueStream().filter((mount) -> mount.path("Type").asString("").equals("bind"));
	}

	static String pathOf(JsonNode mount) {
		return clean(mount.path("Source").asString(""));
	}

}
