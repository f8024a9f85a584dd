package com.deblox.dockermod.features.deploys;

import java.util.Objects;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.projects.ProjectId;
import org.jspecify.annotations.Nullable;

/**
 * A project, as a client names it.
 *
 * @param node its home. Without it, the node that has the project, or else this one
 * @param context that of the request, with a caller whose new objects belong to the
 * project's owner
 * @param administrator the name of the client, if that acts with the rights of a user
 */
record ProjectTarget(String name, @Nullable String node, Purpose purpose, RequestContext context,
		@Nullable String administrator) {

	/** Names the project, whose name is not checked yet. */
	ProjectName project() {
		return new ProjectName(ProjectId.ownerOf(this.context.caller()), this.name);
	}

	/** Returns the name of the client itself. */
	String client() {
		return Objects.requireNonNullElse(this.administrator, this.context.caller().name());
	}

	/** What a request does, which decides what a name without an owner means. */
	enum Purpose {

		/** It can create the project, so it means the client's own. */
		DEPLOY,

		/**
		 * It reads the history or runs a task, and finds the only project of the name.
		 */
		USE,

		/** It changes the project, and never falls back to that of another owner. */
		CHANGE

	}

}
