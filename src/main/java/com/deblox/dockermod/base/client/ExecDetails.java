package com.deblox.dockermod.base.client;

import tools.jackson.databind.JsonNode;

/**
 * An inspected exec.
 */
public record ExecDetails(JsonNode json) {

	public boolean isRunning() {
		return this.json.path("Running").asBoolean(false);
	}

	/** An exec that has not started does not run either, but has no exit code. */
	public boolean hasEnded() {
		return !isRunning() && this.json.path("ExitCode").isNumber();
	}

	public int exitCode() {
		return this.json.path("ExitCode").asInt(0);
	}

}
