package com.deblox.dockermod.features.deploys.oneoffs;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** A detached run, as clients read it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ShownRun(String service, String name, String by, String state, String started, @Nullable String ended,
		@Nullable Integer exitCode, String reason, String dockerInstance, String containerId) {

	/** Nobody knows how far a run is while its host is unavailable. */
	public static ShownRun of(RunRecord run, boolean isHostUp) {
		RunRecord.Result result = run.result();
		boolean isKnown = result != null || isHostUp;
		return new ShownRun(run.service(), run.name(), run.cause().by(),
				(isKnown ? run.state() : RunRecord.State.UNKNOWN).word(),
				Instant.ofEpochMilli((run.state() == RunRecord.State.MISSED) ? run.cause().due() : run.started())
					.toString(),
				(result != null) ? Instant.ofEpochMilli(result.time()).toString() : null,
				(result != null) ? result.exitCode() : null,
				(result != null) ? result.reason() : isKnown ? "" : run.node() + " is unavailable", run.node(),
				run.containerId());
	}

}
