package com.deblox.dockermod.features.problems;

import java.util.Set;

import com.deblox.dockermod.base.docker.DaemonEvent;

/**
 * The last exits of a container, from its events. A daemon forgets the exit code at a
 * restart, and does not store whether somebody asked for an exit.
 *
 * @param isAsked whether somebody has stopped or killed it since its last start
 * @param count the number of exits in a row that nobody asked for
 * @param time the time of the last one, in seconds since 1970
 * @param code its exit code
 * @param outOfMemory the time at which it last had no memory left, in seconds since 1970
 * @param kills how often in a row the kernel has killed processes, and it has run on
 * @param burst the time of the first event of the last such kill
 */
record ExitHistory(boolean isAsked, int count, long time, int code, long outOfMemory, int kills, long burst) {

	static final ExitHistory NONE = new ExitHistory(false, 0, 0, 0, 0, 0, 0);

	static final Set<String> ACTIONS = Set.of("start", "kill", "stop", "oom", "die");

	private static final ExitHistory ASKED = new ExitHistory(true, 0, 0, 0, 0, 0, 0);

	private static final int OFTEN = 3;

	/** One lack of memory can cause several events within so many seconds. */
	private static final long BURST = 2;

	/** SIGINT, SIGQUIT, SIGKILL and SIGTERM. Others mostly ask for a reload. */
	private static final Set<String> ENDING = Set.of("2", "3", "9", "15");

	/** Stands in for the events that a node has forgotten at its restart. */
	static ExitHistory ofManyKills(long now) {
		return new ExitHistory(false, 0, 0, 0, now, OFTEN, now);
	}

	ExitHistory after(DaemonEvent event) {
		long now = event.time().getEpochSecond();
		return switch (event.action()) {
			case "start" -> this.isAsked ? NONE : this;
			case "kill" -> ENDING.contains(event.attributes().getOrDefault("signal", "")) ? ASKED : this;
			case "stop" -> ASKED;
			case "oom" -> killed(now);
			case "die" -> this.isAsked ? this
					: new ExitHistory(false, (now - this.time < ProblemClassifier.RECENT) ? this.count + 1 : 1, now,
							codeOf(event), this.outOfMemory, 0, 0);
			default -> this;
		};
	}

	private ExitHistory killed(long now) {
		boolean isNewBurst = this.kills == 0 || now - this.burst > BURST;
		int before = (now - this.outOfMemory < ProblemClassifier.RECENT) ? this.kills : 0;
		return new ExitHistory(this.isAsked, this.count, this.time, this.code, now, isNewBurst ? before + 1 : before,
				isNewBurst ? now : this.burst);
	}

	/**
	 * Whether the kernel keeps killing its processes, such as the workers of a server.
	 */
	boolean hasManyKills(long now) {
		return this.kills >= OFTEN && now - this.outOfMemory < ProblemClassifier.RECENT;
	}

	private static int codeOf(DaemonEvent event) {
		String code = event.attributes().getOrDefault("exitCode", "");
		return code.matches("-?\\d{1,10}") ? (int) Long.parseLong(code) : 0;
	}

	/** The events "oom" and "die" come in either order. */
	boolean wasOutOfMemory() {
		return this.count > 0 && Math.abs(this.time - this.outOfMemory) <= BURST;
	}

}
