package com.deblox.dockermod.features.projectfiles;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.core.projects.ProjectId;
import org.jspecify.annotations.Nullable;

/**
 * The files of a project, as a client gets them.
 *
 * @param dockerInstance its home
 * @param folder the folder against which its relative paths are resolved
 * @param onHost whether the files are those in this folder
 * @param files the contents by file name
 * @param versions the client sends these back with a change
 * @param warnings the reasons why files are missing, or may be old
 * @param previous the files to roll back to, if the last run has not succeeded
 */
public record OpenedProject(String name, String dockerInstance, String folder, boolean onHost,
		Map<String, String> files, Map<String, String> versions, List<String> warnings, Map<String, String> previous) {

	public static OpenedProject of(ProjectId project, ProjectLayout layout, Map<String, String> files,
			@Nullable StoredProject stored, String... warnings) {
		return new OpenedProject(project.name(), project.node(), layout.folder(), layout.hasFilesOnHost(), files,
				ProjectDraft.versionsOf(files), List.of(warnings),
				(stored != null) ? stored.previousOf(files) : Map.of());
	}

}
