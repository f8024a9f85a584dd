package com.deblox.dockermod.recreation;

import java.time.Duration;

import tools.jackson.databind.JsonNode;

/**
 * Starts a container, and waits until it has proved that it runs: it is healthy, or has
 * run for ten seconds if it has no health check.
 */
public final class Startup {

	/** Long enough for a program to notice that its configuration is wrong. */
	private static final Duration PROBATION = Duration.ofSeconds(10);

	private static final Duration INTERVAL = Duration.ofMillis(250);

	/** Docker's defaults for a health check. */
	private static final Duration CHECK = Duration.ofSeconds(30);

	private static final int RETRIES = 3;

	private static final Duration RESERVE = Duration.ofMinutes(1);

	/** After a crash of the daemon, a container can start without its network. */
	private static final Duration NETWORK = Duration.ofSeconds(3);

	private static final int MOST_RESTARTS = 3;

	private static final String STATE = "State";

	private static final int CONFLICT = 409;

	private final Containers containers;

	public Startup(Containers containers) {
		this.containers = containers;
	}

	/**
	 * Starts the container, and waits.
	 * @throws DaemonError with the reason if it does not run
	 */
	void run(String id) {
		this.containers.start(id);
		await(id);
	}

	/**
	 * Starts a container whose daemon may have crashed during a start. The daemon then
	 * finds the process of the container, but not its network.
	 */
	void runAfterCrash(String id) {
		this.containers.start(id);
		connectAfterCrash(id);
	}

	/**
	 * Restarts a container that a crash of its daemon has left without its network.
	 * @param id the started container
	 */
	public void connectAfterCrash(String id) {
		for (int i = 0; i < MOST_RESTARTS; i++) {
			this.containers.pause(NETWORK);
			boolean isConnected = this.containers.inspect(id)
				.path("NetworkSettings")
				.path("Networks")
				.properties()
				.stream()
				.allMatch((network) -> network.getKey().equals("none")
						|| !network.getValue().path("EndpointID").asString("").isEmpty());
			if (isConnected) {
				return;
			}
			this.containers.restart(id);
		}
	}

	public void await(String id) {
		long began = System.nanoTime();
		while (true) {
			JsonNode container = this.containers.inspect(id);
			JsonNode state = container.path(STATE);
			String health = state.path("Health").path("Status").asString("");
			if (!state.path("Running").asBoolean() || state.path("Restarting").asBoolean()
					|| container.path("RestartCount").asInt() > 0 || health.equals("unhealthy")) {
				throw failed(container);
			}
			long waited = System.nanoTime() - began;
			boolean hasCheck = !health.isEmpty() && !health.equals("none");
			if (hasCheck ? health.equals("healthy") : waited >= PROBATION.toNanos()) {
				return;
			}
			if (hasCheck && waited > longest(container.path("Config").path("Healthcheck")).toNanos()) {
				throw failed(container);
			}
			this.containers.pause(INTERVAL);
		}
	}

	/** After this time, Docker has decided whether a container is healthy. */
	private static Duration longest(JsonNode check) {
		Duration interval = duration(check.path("Interval"));
		Duration timeout = duration(check.path("Timeout"));
		int retries = Math.max(check.path("Retries").asInt(0), 0);
		return Duration.ofNanos(check.path("StartPeriod").asLong(0))
			.plus(interval.plus(timeout).multipliedBy((retries > 0) ? retries + 1L : RETRIES + 1L))
			.plus(RESERVE);
	}

	private static Duration duration(JsonNode nanos) {
		return (nanos.asLong(0) > 0) ? Duration.ofNanos(nanos.asLong(0)) : CHECK;
	}

	private DaemonError failed(JsonNode container) {
		JsonNode state = container.path(STATE);
		JsonNode checks = state.path("Health").path("Log");
		if (state.path("Running").asBoolean() && !state.path("Health").isMissingNode()) {
			String output = checks.path(checks.size() - 1).path("Output").asString("").strip();
			return new DaemonError(CONFLICT, "its health check fails" + (output.isEmpty() ? "" : ": " + output));
		}
		String output = this.containers.lastOutput(Containers.idOf(container)).strip();
		String error = state.path("Error").asString("");
		return new DaemonError(CONFLICT,
				"it ended with exit code " + state.path("ExitCode").asInt()
						+ (error.isEmpty() ? "" : " (" + error + ")")
						+ (output.isEmpty() ? "" : ". Its last lines: " + output));
	}

}
