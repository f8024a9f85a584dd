package com.deblox.dockermod.features.ingress.sites;

import java.time.Instant;

import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * A failure that an administrator can fix. It becomes an {@link IngressProblem}.
 */
public final class IngressException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String what;

	private final String fix;

	private final Instant retry;

	public IngressException(String what, String fix) {
		this(what, fix, Instant.EPOCH);
	}

	public IngressException(String what, String fix, Instant retry) {
		super(what + ": " + fix);
		this.what = what;
		this.fix = fix;
		this.retry = retry;
	}

	public String what() {
		return this.what;
	}

	public String fix() {
		return this.fix;
	}

	/** Returns the time before which the other side wants no further try. */
	public Instant retry() {
		return this.retry;
	}

	/** Creates the problem, which keeps the start of the one before it. */
	public IngressProblem toProblem(IngressProblem.Subject subject, NodeName node, String name,
			@Nullable IngressProblem before, Instant now) {
		return new IngressProblem(subject, node.value(), name, "",
				(before != null) ? before.since() : now.getEpochSecond(), this.what, this.fix);
	}

}
