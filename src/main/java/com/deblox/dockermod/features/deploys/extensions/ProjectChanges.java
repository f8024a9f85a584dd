package com.deblox.dockermod.features.deploys.extensions;

import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.projects.ProjectId;

/** Learns that a project is about to get another version or data, or to be removed. */
@FunctionalInterface
public interface ProjectChanges {

	/**
	 * Runs under the project's hold, before anything has changed. It can throw to refuse
	 * the change.
	 */
	void begins(Change change, Consumer<String> output);

	/** The kinds of changes. A restart is none. */
	enum Kind {

		DEPLOY, ROLLBACK, RESTORE, REMOVAL

	}

	/**
	 * One change.
	 *
	 * @param by names the person, for messages
	 * @param commit the git commit of the client's folder, or an empty string
	 */
	record Change(ProjectId project, Kind kind, Caller caller, String by, String commit) {
	}

}
