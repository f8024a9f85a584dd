package com.deblox.dockermod.features.deploys.extensions;

import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.projects.ProjectId;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Tells the list of projects about their backups.
 */
public interface LastBackups {

	/** Returns {@code null} if the cluster knows of no backup of a project. */
	@Nullable Last of(ProjectId project);

	/** Whether a project is the copy with which the nightly backup tries a restore. */
	boolean isCopy(ProjectName project);

	/**
	 * The last backups of a project.
	 *
	 * @param completed the time of the last complete one
	 * @param failed the time of a later one that has failed, or that lacks data
	 * @param error the reason
	 * @param partial the time of a later one that has all data that needs no stop
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Last(@Nullable String completed, @Nullable String failed, @Nullable String error,
			@Nullable LastRestore restore, @Nullable String partial, @Nullable String survives) {
	}

	/**
	 * The last restores of a project's nightly backups.
	 *
	 * @param worked the time of the last one that has worked
	 * @param failed the time of a later try that has failed
	 * @param error the reason
	 * @param untried what the last trial has left out
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record LastRestore(@Nullable String worked, @Nullable String failed, @Nullable String error,
			@Nullable String untried) {
	}

}
