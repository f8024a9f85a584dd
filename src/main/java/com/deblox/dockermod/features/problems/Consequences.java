package com.deblox.dockermod.features.problems;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.features.problems.Problem.Kind;
import com.hazelcast.map.IMap;

/**
 * Keeps the problems that follow from the lack of a host out of the messages, unless they
 * outlast it. For one thread.
 */
final class Consequences {

	private static final Set<Kind> OF_HOSTS = Set.of(Kind.NODE_LOST, Kind.NODE_STOPPED, Kind.ENGINE_DOWN);

	/** What the lack of a host can cause. */
	private static final Set<Kind> FOLLOWING = Set.of(Kind.PATH_BROKEN, Kind.INGRESS_FAILING, Kind.REPLICAS_MISSING,
			Kind.DOMAIN_UNREACHABLE, Kind.SITE_FAILING, Kind.STALE_PROXY, Kind.RESTART_LOOP, Kind.UNHEALTHY,
			Kind.FAILED, Kind.GIT_FAILED, Kind.JOB_FAILED, Kind.BACKUP_FAILED, Kind.NOT_SPREAD);

	/** A problem that begins so many seconds after another one has a cause of its own. */
	private static final long LATEST = 600;

	/** A problem can be noticed so many seconds before its cause. */
	private static final long EARLIEST = 60;

	/** The seconds in which most problems end after their cause. */
	private static final long LINGERING = 100;

	private static final long RENEWAL = 10;

	private static final String PREFIX = "follows/";

	private final Problems problems;

	/** Has a key for each consequence, because a host that returns knows of none. */
	private final IMap<String, Boolean> shared;

	/** The time at which this node has last shared each key. */
	private final Map<String, Long> renewed = new HashMap<>();

	Consequences(Problems problems, IMap<String, Boolean> shared) {
		this.problems = problems;
		this.shared = shared;
	}

	/** Leaves the consequences out of some new problems. */
	List<Problem> without(List<Problem> begun, Collection<Problem> present, long now) {
		this.renewed.values().removeIf((time) -> Math.abs(now - time) >= RENEWAL);
		return begun.stream().filter((problem) -> !isConsequence(problem, present, now)).toList();
	}

	private boolean isConsequence(Problem problem, Collection<Problem> present, long now) {
		if (!FOLLOWING.contains(problem.kind())) {
			return false;
		}
		String key = PREFIX + problem.key();
		if (this.renewed.containsKey(key)) {
			return true;
		}
		if (present.stream().noneMatch((cause) -> follows(problem, cause))) {
			return this.shared.containsKey(key);
		}
		// an exit stays a problem for a while, although its container runs again
		long exit = (problem.restarts() > 0) ? ProblemClassifier.RECENT : 0;
		this.shared.set(key, true, LINGERING + exit, TimeUnit.SECONDS);
		this.renewed.put(key, now);
		return true;
	}

	private boolean follows(Problem problem, Problem cause) {
		long delay = problem.since() - cause.since();
		boolean isSoonAfter = delay >= -EARLIEST && delay <= LATEST;
		return OF_HOSTS.contains(cause.kind()) && (isSoonAfter ? this.problems.dependsOn(problem, cause.node())
				: delay > 0 && problem.node().equals(cause.node()));
	}

}
