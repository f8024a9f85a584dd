package com.deblox.dockermod.features.projectfiles;

import java.util.Collection;
import java.util.List;

import com.deblox.dockermod.base.linux.UnixPaths;

/**
 * What some services mount of a project's folder.
 *
 * @param sources the absolute paths that they mount
 * @param writable the absolute paths to which any service may write
 * @param texts the names of the texts that they see
 */
public record FolderUse(String folder, Collection<String> sources, Collection<String> writable,
		Collection<String> texts) {

	List<String> mountedPaths() {
		return relative(this.sources);
	}

	List<String> dataPaths() {
		return relative(this.writable);
	}

	boolean isData(String path) {
		return this.writable.contains(UnixPaths.resolve(this.folder, path));
	}

	private List<String> relative(Collection<String> paths) {
		return paths.stream()
			.filter((path) -> UnixPaths.isIn(path, List.of(this.folder)))
			.map((path) -> "." + path.substring(this.folder.length()))
			.distinct()
			.toList();
	}

}
