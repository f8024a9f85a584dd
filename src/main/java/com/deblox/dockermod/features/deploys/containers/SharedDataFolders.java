package com.deblox.dockermod.features.deploys.containers;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;

/**
 * Finds the projects in which a relative path such as {@code ../data} leads to the data
 * of another project. A deploy refuses such a path only if it is new. It answers from
 * memory.
 */
public record SharedDataFolders(ProjectStore store, ProjectDirectory directory,
		ProjectPlaces places) implements ProblemSource {

	@Override
	public List<Problem> problems() {
		List<StoredProject> all = this.directory.all()
			.stream()
			.flatMap((entry) -> Stream.ofNullable(this.store.find(entry.id())))
			.toList();
		return all.stream()
			.filter((stored) -> !stored.layout().hasFilesOnHost())
			.flatMap((stored) -> outerPaths(stored)
				.flatMap((path) -> all.stream()
					.filter((other) -> shares(stored, path, other))
					.map((other) -> describe(stored, path, other)))
				.limit(1))
			.toList();
	}

	/** Whoever writes an absolute path means to share it. */
	private Stream<String> outerPaths(StoredProject stored) {
		String folder = stored.layout().folder();
		return mounted(stored).filter((path) -> !UnixPaths.isIn(path, List.of(folder)))
			.filter((path) -> stored.files()
				.values()
				.stream()
				.anyMatch((text) -> text.contains(UnixPaths.relativize(folder, path) + ":")
						|| text.contains("source: " + UnixPaths.relativize(folder, path))));
	}

	private boolean shares(StoredProject stored, String path, StoredProject other) {
		return !other.project().equals(stored.project()) && other.project().node().equals(stored.project().node())
				&& (UnixPaths.isIn(path, List.of(other.layout().folder()))
						|| mounted(other).anyMatch((theirs) -> UnixPaths.isIn(theirs, List.of(path))));
	}

	private Stream<String> mounted(StoredProject stored) {
		return this.places.entries(stored.project(), Caller.NODE)
			.filter((container) -> container.node().value().equals(stored.project().node()))
			.flatMap((container) -> Stream.ofNullable(container.files()))
			.flatMap(List::stream)
			.filter((path) -> path.startsWith("/"))
			.distinct();
	}

	private static Problem describe(StoredProject stored, String path, StoredProject other) {
		ProjectId project = stored.project();
		return Problem.of(Problem.Kind.SHARED_FOLDER, project.home(), project.name() + " on " + project.node(),
				project.owner(), Instant.ofEpochMilli(Math.max(stored.changed(), other.changed())),
				UnixPaths.relativize(stored.layout().folder(), path) + " leads to " + path + ", where "
						+ other.project().name() + " has data, too: copy the data to a folder of its own, "
						+ "and deploy with that path. To share the folder, write its absolute path",
				"");
	}

}
