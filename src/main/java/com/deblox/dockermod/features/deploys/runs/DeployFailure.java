package com.deblox.dockermod.features.deploys.runs;

import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.core.projects.ProjectId;
import org.jspecify.annotations.Nullable;

/**
 * A deploy has not brought all services to their new version.
 */
public final class DeployFailure extends EngineException {

	private final transient List<String> waiting;

	private final boolean isPartial;

	private final transient List<String> services;

	/** Describes a failure before any container has changed, or after all are back. */
	public DeployFailure(String message) {
		this(message, false, List.of(), List.of());
	}

	private DeployFailure(String message, boolean isPartial, List<String> waiting, List<String> services) {
		super(ErrorCode.CONFLICT, null, message);
		this.isPartial = isPartial;
		this.waiting = waiting;
		this.services = services;
	}

	/** Describes services whose containers exist, and do not start or get well. */
	public static DeployFailure ofServices(List<String> services, String message) {
		return new DeployFailure(message, false, List.of(), services);
	}

	/** Returns the services of {@link #ofServices}, or none for any other failure. */
	public static List<String> servicesOf(RuntimeException cause) {
		return (cause instanceof DeployFailure failure) ? failure.services : List.of();
	}

	/**
	 * Describes a project that is neither as it was, nor as it should be.
	 * @param message says which version runs
	 * @param waiting the services that need an unavailable host
	 */
	public static DeployFailure partial(String message, List<String> waiting) {
		return new DeployFailure(message, true, waiting, List.of());
	}

	/** Describes a run that has broken off anywhere, as when its node is stopped. */
	static DeployFailure unfinished(Throwable cause) {
		return partial("The change has broken off, so 'dockermod ps -a' shows which containers run. "
				+ "The node finishes a deploy or rolls it back as soon as it can. The cause: " + cause.getMessage(),
				List.of());
	}

	/** Describes a failure that leaves the new version running. */
	public static DeployFailure afterSuccess(@Nullable String reason, ProjectId project, List<String> waiting) {
		return partial(reason + "\nApart from that, the new version of " + project.name() + " runs.", waiting);
	}

	/** Adds lines to the end of the message. */
	public DeployFailure followedBy(List<String> lines) {
		return lines.isEmpty() ? this : new DeployFailure(getMessage() + "\n" + String.join("\n", lines),
				this.isPartial, this.waiting, this.services);
	}

	public boolean isPartial() {
		return this.isPartial;
	}

	List<String> waiting() {
		return this.waiting;
	}

}
