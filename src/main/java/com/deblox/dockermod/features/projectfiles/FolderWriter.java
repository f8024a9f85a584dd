package com.deblox.dockermod.features.projectfiles;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.files.HostFolders;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * Edits the texts in a project's folder on the host. It first copies each file that it
 * replaces or removes below {@link #KEPT}, where it never replaces anything.
 *
 * @param path the absolute path of the folder
 * @param copies the folder below {@link #KEPT} that belongs to this change. A repeated
 * attempt has the same one, so it does not fill the disk
 */
record FolderWriter(HostFolders.Folder folder, String path, String copies) {

	static final String KEPT = ".dockermod-kept";

	static final long PRIVATE = 0b110_000_000;

	/** The copies can hold secrets, and the folder is often a checkout. */
	private static final String IGNORE = KEPT + "/.gitignore";

	/**
	 * Writes and removes files, and returns the output lines for the client.
	 * @param current the texts that the caller has just read under these names
	 * @param modes gives the permissions of a new file
	 * @param action describes a write in the output
	 */
	List<String> change(Map<String, String> current, Map<String, String> texts, Set<String> removed,
			ToLongFunction<String> modes, String action) {
		Set<String> names = new LinkedHashSet<>(texts.keySet());
		names.addAll(removed);
		Map<String, String> written = new LinkedHashMap<>();
		List<String> lines = new ArrayList<>();
		for (String name : names) {
			String text = current.get(name);
			check(name, text);
			lines.add("File " + Path.of(this.path, name) + "  " + (removed.contains(name) ? "Removed" : action)
					+ ((text != null) ? ". What it had is kept in " + keep(name, text, written) : ""));
		}
		if (!written.isEmpty() && read(IGNORE) == null) {
			written.put(IGNORE, "*\n");
		}
		// the files get their names in this order, so no crash loses a copy
		written.putAll(texts);
		this.folder.write(written, (name) -> texts.containsKey(name) ? modes.applyAsLong(name)
				: name.equals(IGNORE) ? DeployOptions.READABLE : PRIVATE);
		removed.forEach(this.folder::remove);
		return lines;
	}

	private void check(String name, @Nullable String expected) {
		if (UnixPaths.isIn(name, List.of(KEPT))) {
			throw BadRequests.badRequest(
					"The folder " + KEPT + " has the copies of replaced files, which never change: leave out " + name);
		}
		if (!Objects.equals(read(name), expected)) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"Somebody has just changed " + Path.of(this.path, name) + ": try again");
		}
	}

	/** Returns the name of a copy, and adds it to the files to write unless it exists. */
	private String keep(String name, String text, Map<String, String> written) {
		for (int number = 1;; number++) {
			String copy = KEPT + "/" + this.copies + ((number > 1) ? "." + number : "") + "/" + name;
			String there = read(copy);
			if (there == null) {
				written.put(copy, text);
			}
			if (there == null || there.equals(text)) {
				return copy;
			}
		}
	}

	private @Nullable String read(String name) {
		return this.folder.read(name, ProjectDraft.MOST_BYTES);
	}

}
