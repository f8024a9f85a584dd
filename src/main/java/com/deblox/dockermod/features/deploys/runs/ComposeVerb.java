package com.deblox.dockermod.features.deploys.runs;

import com.deblox.dockermod.base.engine.DockerPath;

/** What one node asks another to do with a project, at {@code /host/compose/VERB}. */
public enum ComposeVerb {

	/** Reads the files. */
	OPEN("open"),

	/** Deploys the files that a client has opened and edited, as the web UI does. */
	APPLY("up"), PREVIEW_APPLY("check"),

	/** Deploys the files of a client's folder. */
	DEPLOY("deploy"), PREVIEW_DEPLOY("preview-deploy"),

	/** Only notes in the history that the build of a client has failed. */
	FAILED_BUILD("failed-build"),

	/** Deploys the files and the images of an earlier deploy. */
	ROLLBACK("rollback"), PREVIEW_ROLLBACK("preview-rollback"),

	/** Gives services new replicas of the current deploy. */
	RESTART("restart"), PREVIEW_RESTART("preview-restart"),

	/** Removes the containers and the networks. */
	DOWN("down"), PREVIEW_DOWN("preview-down"),

	/** Removes all that a project has. */
	PURGE("purge"), PREVIEW_PURGE("preview-purge"),

	/** Follows the output of the last run. */
	PROGRESS("progress"),

	/** Creates a one-off container beside a replica, or takes over that of a task. */
	ONE_OFF("run"),

	/** Creates the one-off container of a service that has no replica. */
	TASK("task"), PREVIEW_TASK("preview-task"),

	/** Reads the hooks of the services. */
	HOOKS("hooks");

	private final String word;

	ComposeVerb(String word) {
		this.word = word;
	}

	/** Returns the end of the path, which other versions send and read. */
	public String word() {
		return this.word;
	}

	public DockerPath path() {
		return DockerPath.of("host", "compose", this.word);
	}

	public boolean concernsDeploy() {
		return this == DEPLOY || this == PREVIEW_DEPLOY || this == FAILED_BUILD;
	}

}
