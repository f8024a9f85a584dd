package com.deblox.dockermod.base.client;

import java.time.Instant;
import java.time.OffsetDateTime;

import tools.jackson.databind.JsonNode;

/**
 * An inspected container.
 */
public record ContainerDetails(JsonNode json) implements ContainerView {

	/** Returns the verified owner, or an empty string for the administrators. */
	public String owner() {
		return Provenance.ownerOf(this.json);
	}

	public Instant created() {
		return OffsetDateTime.parse(createdText()).toInstant();
	}

	public JsonNode config() {
		return this.json.path("Config");
	}

	@Override
	public JsonNode labels() {
		return config().path("Labels");
	}

	@Override
	public String imageName() {
		return config().path("Image").asString("");
	}

	@Override
	public String imageId() {
		return this.json.path("Image").asString("");
	}

	public String networkMode() {
		return settings().networkMode();
	}

	public JsonNode restartPolicy() {
		return hostConfig().path("RestartPolicy");
	}

	public boolean hasAutoRemove() {
		return settings().hasAutoRemove();
	}

	public JsonNode state() {
		return this.json.path("State");
	}

	@Override
	public String status() {
		return state().path("Status").asString("");
	}

	/** Docker also says so of a paused container, and of one that awaits its restart. */
	public boolean isRunning() {
		return state().path("Running").asBoolean(false);
	}

	public boolean isRestarting() {
		return state().path("Restarting").asBoolean(false);
	}

	public boolean isRunningOrRestarting() {
		return isRunning() || isRestarting();
	}

	/** Whether it runs, and does not just wait for its restart. */
	public boolean hasProcess() {
		return isRunning() && !isRestarting();
	}

	/** Whether it still has a process that started before a time. */
	public boolean runsSince(Instant time) {
		return hasProcess() && Instant.parse(startedAt()).isBefore(time);
	}

	/** Whether it has a process, and its health check does not fail. */
	public boolean isWell() {
		return hasProcess() && !health().equals("unhealthy");
	}

	public boolean isPaused() {
		return state().path("Paused").asBoolean(false);
	}

	public String startedAt() {
		return state().path("StartedAt").asString("");
	}

	public int restartCount() {
		return this.json.path("RestartCount").asInt(0);
	}

	/** Whether the daemon reports on a health check. */
	public boolean hasHealth() {
		return state().has("Health");
	}

	/** Returns a word such as {@code starting}, {@code healthy} or {@code unhealthy}. */
	public String health() {
		return state().path("Health").path("Status").asString("");
	}

	/** Returns the number of health checks that have failed in a row. */
	public int failingStreak() {
		return state().path("Health").path("FailingStreak").asInt(0);
	}

	public String hostname() {
		return config().path("Hostname").asString("");
	}

	public int exitCode(int unknown) {
		return state().path("ExitCode").asInt(unknown);
	}

	/** Returns why the daemon could not start it. */
	public String error() {
		return state().path("Error").asString("");
	}

	public String finishedAt() {
		return state().path("FinishedAt").asString("");
	}

	/** Returns what the latest health check wrote. */
	public String healthOutput() {
		JsonNode checks = state().path("Health").path("Log");
		return checks.path(checks.size() - 1).path("Output").asString("");
	}

	/** Describes the manifest of the image. Only the containerd store has one. */
	public JsonNode imageManifest() {
		return this.json.path("ImageManifestDescriptor");
	}

	/** Returns the path of its network namespace on the host, while it runs. */
	public String networkNamespace() {
		return this.json.path("NetworkSettings").path("SandboxKey").asString("");
	}

}
