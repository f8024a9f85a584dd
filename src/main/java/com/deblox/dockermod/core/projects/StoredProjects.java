package com.deblox.dockermod.core.projects;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.labels.ProjectName;
import org.jspecify.annotations.Nullable;

/** What the deploys keep of the projects, for the {@link ProjectDirectory}. */
public interface StoredProjects {

	/** Describes the projects with stored files or a history. It answers from memory. */
	Stream<Records> select(Predicate<ProjectName> isWanted);

	/** Returns the needs of each task in the last deploy of a project. It can block. */
	List<TaskNeeds> needsOf(ProjectId project);

	/** Whether a deploy in the history of a project mounts a volume. It can block. */
	boolean mounts(ProjectId project, VolumeDetails volume);

	/** Whether the records at a home are what a transfer from another one has left. */
	boolean isCopy(ProjectId from, ProjectId to);

	/** Whether the stored files can give containers to another owner, by a label. */
	boolean namesOwner(ProjectName project);

	/**
	 * The records of a project at one home.
	 *
	 * @param files {@code null} if it has only a history
	 * @param version {@code null} until a deploy has succeeded
	 */
	record Records(ProjectId project, @Nullable Files files, @Nullable Version version) {
	}

	/** When and by whom the stored files were last applied. */
	record Files(Instant changed, String by) {
	}

	/**
	 * The last successful deploy.
	 *
	 * @param tasks the services to which it has given no container, including the jobs
	 * @param jobs the services with an active schedule
	 * @param standalone whether it has jobs, and no service that keeps running
	 * @param failsOver whether all of its jobs may run without their home
	 * @param showsRemoval whether it has replicas or schedules, which a removal ends
	 */
	record Version(Instant began, List<String> tasks, List<String> jobs, boolean standalone, boolean failsOver,
			boolean showsRemoval) {
	}

}
