package com.deblox.dockermod.features.projectfiles;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.cluster.replication.DiskNeed;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.projects.ProjectId;
import org.jspecify.annotations.Nullable;

/**
 * Stores the files of all projects on all nodes, and limits their size. Thread-safe.
 * <p>
 * The key that encrypts the stored files comes from the cluster's secret, and a running
 * node follows a new secret within a minute. A new node gets the files from the others.
 */
public final class ProjectStore {

	private static final int MOST_BYTES = 6_000_000;

	private static final int MOST_BYTES_OF_USER = 500_000;

	/**
	 * How long a deletion is remembered. A node that returns within this time does not
	 * bring deleted files back.
	 */
	private static final Duration DELETION_KEPT = Duration.ofDays(90);

	private final DurableMap<StoredProject> map;

	public ProjectStore(DurableMap<StoredProject> map, Clock clock) {
		this.map = map;

		map.expire(
				(stored) -> stored.files().isEmpty() && stored.changed() < clock.millis() - DELETION_KEPT.toMillis());
	}

	public @Nullable StoredProject find(ProjectId project) {
		StoredProject stored = this.map.copy().get(project.key());
		return (stored == null || stored.files().isEmpty()) ? null : stored;
	}

	/** Finds the files of an owner's volume, whichever home their project has. */
	List<MountedFile> findMounted(String owner, String volume) {
		return this.map.copy()
			.all()
			.values()
			.stream()
			.filter((stored) -> volume.startsWith(stored.project().name() + "_"))
			.flatMap((stored) -> stored.mountedFiles().stream())
			.filter((file) -> file.owner().equals(owner) && file.volume().equals(volume))
			.toList();
	}

	/** Returns the projects of an owner, the newest first. */
	public List<StoredProject> of(String owner) {
		return withFiles().filter((stored) -> stored.project().owner().equals(owner))
			.sorted(Comparator.comparingLong(StoredProject::changed).reversed())
			.toList();
	}

	public Stream<StoredProject> withFiles() {
		return this.map.copy().all().values().stream().filter((stored) -> !stored.files().isEmpty());
	}

	/** Stores the files of a project, and waits until all nodes have them. */
	public void put(ProjectId project, ProjectLayout layout, Map<String, String> files, Caller caller) {
		put(project, layout, files, Map.of(), List.of(), null, caller);
	}

	/**
	 * Also keeps the mounted files, and those to roll back to if there is room for them.
	 */
	public void put(ProjectId project, ProjectLayout layout, Map<String, String> files, Map<String, String> previous,
			Collection<MountedFile> mounted, @Nullable Map<String, String> inFolder, Caller caller) {

		if (!files.isEmpty()) {
			checkRoom(project, layout, files, mounted);
		}
		StoredProject whole = new StoredProject(project, layout, files, 0, caller.name(), previous, null, inFolder)
			.withMounted(mounted);
		boolean keepsPrevious = !previous.isEmpty() && !previous.equals(files) && findExceededLimit(whole) == null;
		this.map.write(keepsPrevious ? whole
				: new StoredProject(project, layout, files, 0, caller.name(), null, null, inFolder)
					.withMounted(mounted));
	}

	/**
	 * Copies the files of a project to its new home. It checks no limit, because the
	 * caller then deletes the old ones.
	 */
	public void copy(ProjectId from, ProjectId to) {
		StoredProject stored = find(from);

		if (stored != null) {
			this.map.write(new StoredProject(to, stored.layout(), stored.files(), 0, stored.by(), stored.previous(),
					stored.mounted(), stored.inFolder()));
		}
	}

	/**
	 * Gives a project its former files back, if it still has those of a failed deploy.
	 * That loses against any later deploy.
	 * @param before what the cluster had, or {@code null}
	 */
	public void revert(ProjectId project, Map<String, String> failed, @Nullable StoredProject before) {
		StoredProject now = find(project);
		if (now != null && now.files().entrySet().containsAll(failed.entrySet())) {
			this.map.amend(now,
					(before == null) ? new StoredProject(project, now.layout(), Map.of(), 0, now.by(), null, null, null)
							: new StoredProject(project, before.layout(), before.files(), 0, before.by(),
									before.previous(), null, before.inFolder())
								.withMounted(now.mountedFiles()));
		}
	}

	/**
	 * Returns the records of all projects, or {@code null} if this node cannot read some
	 * of them.
	 */
	public @Nullable Collection<StoredProject> all() {
		return this.map.isOpened() ? this.map.copy().all().values() : null;
	}

	/**
	 * Tells of each mounted secret that a project no longer has. The listener must not
	 * block.
	 */
	void onUnmountedSecret(Consumer<MountedFile> listener) {
		this.map.copy()
			.addListener((key, before, now) -> Stream.ofNullable(before)
				.flatMap((stored) -> stored.mountedFiles().stream())
				.filter((file) -> file.secret() != null && (now == null || !now.mountedFiles().contains(file)))
				.forEach(listener));
	}

	/** Completes a warning if the stored files are not on the disk of this node. */
	public Optional<String> findFailure(String warning) {
		return this.map.findFailure(DiskNeed.always(warning));
	}

	/**
	 * Forgets the files to roll back to, because a run of these files has succeeded.
	 * @param mounted the files that containers still mount
	 */
	public void confirm(ProjectId project, Map<String, String> files, Collection<MountedFile> mounted) {
		StoredProject stored = find(project);
		if (stored != null && stored.files().equals(files)) {
			replace(stored, null, mounted);
		}
	}

	/** Forgets the mounted files, because the project has no containers any more. */
	void unmount(ProjectId project) {
		StoredProject stored = find(project);
		if (stored != null) {
			replace(stored, stored.previous(), List.of());
		}
	}

	private void replace(StoredProject stored, @Nullable Map<String, String> previous,
			Collection<MountedFile> mounted) {
		if (!Objects.equals(previous, stored.previous())
				|| !Set.copyOf(mounted).equals(Set.copyOf(stored.mountedFiles()))) {
			// ProjectFiles compares the time of the files with the age of the containers
			this.map.amend(stored, new StoredProject(stored.project(), stored.layout(), stored.files(), 0, stored.by(),
					previous, null, stored.inFolder())
				.withMounted(mounted));
		}
	}

	public void checkRoom(ProjectId project, ProjectLayout layout, Map<String, String> files,
			Collection<MountedFile> mounted) {
		String limit = findExceededLimit(
				new StoredProject(project, layout, files, 0, "", null, null, null).withMounted(mounted));
		if (limit != null) {
			throw new EngineException(ErrorCode.TOO_LARGE, null,
					"The cluster keeps at most " + limit + ": delete the files of projects that nobody needs");
		}
	}

	private @Nullable String findExceededLimit(StoredProject stored) {
		ProjectId project = stored.project();
		int size = stored.toJson().length();
		if (!project.owner().isEmpty() && size + sizeBeside(project, project.owner() + "/") > MOST_BYTES_OF_USER) {
			return MOST_BYTES_OF_USER + " bytes of compose files for one user";
		}
		// users cannot take the space reserved for the administrators
		int most = project.owner().isEmpty() ? MOST_BYTES : MOST_BYTES * 2 / 3;
		return (size + sizeBeside(project, "") > most) ? most + " bytes of compose files" : null;
	}

	private long sizeBeside(ProjectId project, String prefix) {
		return this.map.copy()
			.all()
			.keySet()
			.stream()
			.filter((key) -> key.startsWith(prefix) && !key.equals(project.key()))
			.mapToLong(this.map::size)
			.sum();
	}

}
