package com.deblox.dockermod.features.deploys.request;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.ProjectId;
import org.jspecify.annotations.Nullable;

/**
 * A client's call for a deploy, before the node has read it. It is read only under the
 * project's hold, because its meaning depends on the files that the project has then.
 *
 * @param turn the id of the turn that the client has waited for, or {@code null}
 * @param author the name that the client gives for its user, or {@code null}
 */
@SuppressWarnings("ArrayRecordComponent")
public record DeployCall(ProjectId project, Source source, byte @Nullable [] body, @Nullable String turn,
		@Nullable String author, RequestContext context) {

	public DeployCall {
		author = (author == null || author.isBlank()) ? null
				: author.strip().replaceAll("[\\p{C}\\p{Z}()]", " ").replaceFirst("(.{64}).+", "$1");
	}

	public ProjectChange.Kind kind() {
		return (this.source instanceof Earlier || this.source instanceof Previous) ? ProjectChange.Kind.ROLLBACK
				: ProjectChange.Kind.DEPLOY;
	}

	/** Where the node finds the version to deploy. */
	public sealed interface Source {

	}

	/** The body has files that the client has opened and edited. */
	public record Edited() implements Source {
	}

	/** The body has the files of the client's folder. */
	public record Uploaded() implements Source {
	}

	/** The history has it under a number. */
	public record Earlier(String number) implements Source {
	}

	/**
	 * The version before the last deploy or update.
	 *
	 * @param number the previous deploy when the call arrived, or {@code null}
	 */
	record Previous(@Nullable String number) implements Source {
	}

	/** The last deploy. The body names the services to restart. */
	public record Current() implements Source {
	}

	/** Another feature of this node has read the files. */
	public record Given(DeployRequest request) implements Source {
	}

}
