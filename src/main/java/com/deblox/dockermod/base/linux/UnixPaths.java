package com.deblox.dockermod.base.linux;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Absolute paths of a host or a container, as strings. Java's own paths refuse the names
 * that the locale of this process cannot encode.
 */
public final class UnixPaths {

	private UnixPaths() {
	}

	public static String parent(String path) {
		return path.substring(0, Math.max(1, path.lastIndexOf('/')));
	}

	/**
	 * Normalizes a path as daemons do: {@code /srv//data/} becomes {@code /srv/data}, and
	 * {@code /..} is the root. Unlike in Spring's {@code cleanPath}, a backslash and a
	 * colon are parts of a name. An empty text stays empty.
	 */
	public static String clean(String path) {
		boolean isAbsolute = path.startsWith("/");
		Deque<String> names = new ArrayDeque<>();
		for (String name : path.split("/", -1)) {
			if (name.equals("..") && (isAbsolute || !(names.isEmpty() || names.getLast().equals("..")))) {
				names.pollLast();
			}
			else if (!name.isEmpty() && !name.equals(".")) {
				names.add(name);
			}
		}
		return (isAbsolute ? "/" : "") + String.join("/", names);
	}

	/**
	 * Returns the way from a folder to a path, as in {@code ../a}. Both must be absolute
	 * and {@linkplain #clean clean}.
	 */
	public static String relativize(String folder, String path) {
		StringBuilder up = new StringBuilder();
		String shared = folder;
		while (!shared.equals("/") && !isIn(path, List.of(shared))) {
			up.append("../");
			shared = parent(shared);
		}
		return clean(up + "./" + path.substring(shared.length()));
	}

	/**
	 * Whether a path is one of some folders, or lies below one. All paths must be
	 * {@linkplain #clean clean}. An empty text, such as the source of a tmpfs, names no
	 * folder.
	 */
	public static boolean isIn(String path, Collection<String> folders) {
		return folders.stream()
			.filter((folder) -> !folder.isEmpty())
			.anyMatch((folder) -> path.equals(folder) || path.startsWith(folder + "/"));
	}

	/** Reads a label's list of paths. */
	public static List<String> split(String label) {
		return Stream.of(label.split(","))
			.map((path) -> clean(path.strip()))
			.filter((path) -> !path.isEmpty())
			.distinct()
			.toList();
	}

	/**
	 * Returns the clean path to which a relative or an absolute one leads from a folder.
	 */
	public static String resolve(String folder, String path) {
		return clean(path.startsWith("/") ? path : folder + "/" + path);
	}

}
