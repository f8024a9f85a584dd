package com.deblox.dockermod.features.problems;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.hazelcast.map.IMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this node calls the webhook. Each node compares the problems with those
 * that the receiver knows, and the first one that gets the claim sends the difference. So
 * there is no queue, and any node continues after another one failed. For one thread.
 */
final class WebhookTrigger implements Runnable {

	private static final Logger logger = LoggerFactory.getLogger(WebhookTrigger.class);

	private static final String CLAIM = "call";

	/** A node that dies during a call holds up the others for this many seconds. */
	private static final long CLAIM_SECONDS = 30;

	/** The seconds between two calls, in which all nodes learn of the first one. */
	private static final long PAUSE = 5;

	private static final long LONGEST_PAUSE = 300;

	/** A reverse proxy can answer 404 while the receiver behind it restarts. */
	private static final int MOST_REFUSALS = 5;

	/** This key exists until Alertmanager needs its alerts again. */
	private static final String FRESH = "fresh";

	/** The seconds after which Alertmanager gets its alerts again. */
	private static final long REPEAT = 60;

	private static final long REPEAT_AFTER_REFUSAL = 3600;

	/** This key exists for a day after the receiver has heard of an old problem. */
	private static final String REMINDED = "reminded";

	private static final long DAY = 24 * 3600;

	private final Problems problems;

	private final MirroredMap<Problem> told;

	private final Flapping flapping;

	private final Consequences consequences;

	private final IMap<String, Boolean> claims;

	private final Webhook webhook;

	private final WebhookCheck check;

	private final Clock clock;

	/** The times at which this node first saw the differences. */
	private final Map<String, Long> noticed = new HashMap<>();

	private long pause = PAUSE;

	private long nextTry;

	private int refusals;

	/** Until then, this node does not ask the others whether a reminder is due. */
	private long remindedUntil;

	WebhookTrigger(Problems problems, WebhookState state, Webhook webhook, WebhookCheck check, Clock clock) {
		this.problems = problems;
		this.told = state.told();
		this.flapping = state.flapping();
		this.claims = state.claims();
		this.consequences = new Consequences(problems, state.claims());
		this.webhook = webhook;
		this.check = check;
		this.clock = clock;
	}

	@Override
	public void run() {
		if (!isDue(compare())) {
			this.refusals = 0;
			return;
		}
		if (now() < this.nextTry || this.claims.putIfAbsent(CLAIM, true, CLAIM_SECONDS, TimeUnit.SECONDS) != null) {
			return;
		}
		// the claim can take long, and another node can have called meanwhile
		ProblemChanges changes = compare();
		long wait = isDue(changes) ? send(changes) : 0;
		this.claims.set(CLAIM, true, Math.max(PAUSE, wait), TimeUnit.SECONDS);
	}

	private boolean isDue(ProblemChanges changes) {
		return changes.lines() > 0 || (needsRepeats() && !changes.known().isEmpty() && !this.claims.containsKey(FRESH));
	}

	private boolean needsRepeats() {
		return this.webhook.format() == WebhookFormat.ALERTMANAGER;
	}

	/** Returns the seconds for which the receiver wants no call. */
	private long send(ProblemChanges changes) {
		WebhookFailure failure = this.webhook.send(changes);
		if (failure == null) {
			finish(changes, REPEAT);
			this.check.succeeded();
			return 0;
		}
		this.refusals = failure.isRefusal() ? this.refusals + 1 : 0;
		if (this.refusals >= MOST_REFUSALS) {
			logger.error(
					"The webhook has refused the problems {} times, so this node gives up on them: {}. To fix it, {}",
					this.refusals, failure.reason(), failure.fix());
			finish(changes, REPEAT_AFTER_REFUSAL);
			this.check.dropped(failure);
			return 0;
		}
		this.pause = Math.min(2 * this.pause, LONGEST_PAUSE);
		long wait = Math.max(this.pause, failure.retryAfter());
		this.nextTry = now() + wait;
		logger.warn("The webhook did not take the problems: {}. To fix it, {}. This node tries again in {} s",
				failure.reason(), failure.fix(), wait);
		this.check.failed(failure, wait);
		return failure.retryAfter();
	}

	/** No node sends these changes again. */
	private void finish(ProblemChanges changes, long repeat) {
		this.flapping.note(changes, now());
		if (!changes.lasting().isEmpty()
				|| (changes.known().isEmpty() && changes.begun().stream().anyMatch(this::isOld))) {
			this.claims.set(REMINDED, true, DAY, TimeUnit.SECONDS);
		}
		this.told.replace(Problems.byKey(changes.begun()), Problems.byKey(changes.ended()).keySet());
		if (needsRepeats()) {
			this.claims.set(FRESH, true, repeat, TimeUnit.SECONDS);
		}
		this.pause = PAUSE;
		this.refusals = 0;
	}

	private ProblemChanges compare() {
		Map<String, Problem> present = Problems.byKey(this.problems.all());
		List<Problem> begun = present.values().stream().filter(this::isNew).toList();
		List<Problem> known = List.copyOf(this.told.values());
		List<Problem> ended = known.stream()
			.filter((problem) -> !present.containsKey(problem.key()) && !this.problems.isOutOfSight(problem))
			.toList();
		Map<String, Long> before = Map.copyOf(this.noticed);
		this.noticed.clear();
		List<Problem> lasted = confirmed(begun, true, before);
		// Alertmanager has rules of its own for consequences
		List<Problem> announced = needsRepeats() ? lasted : this.consequences.without(lasted, present.values(), now());
		Set<String> flaps = announced.stream()
			.map(Problem::key)
			.filter((key) -> this.flapping.begins(key, now()))
			.collect(Collectors.toSet());
		return new ProblemChanges(announced, flaps, confirmed(ended, false, before), reminders(present.values()), known,
				present.size());
	}

	/**
	 * Returns all serious problems that the receiver knows, once a day, if one is old.
	 */
	private List<Problem> reminders(Collection<Problem> present) {
		if (needsRepeats() || now() < this.remindedUntil) {
			return List.of();
		}
		List<Problem> serious = present.stream()
			.filter((problem) -> problem.kind().isSerious() && !isNew(problem))
			.sorted(Problem.ORDER)
			.toList();
		if (serious.stream().noneMatch(this::isOld) || this.claims.containsKey(REMINDED)) {
			this.remindedUntil = now() + REPEAT;
			return List.of();
		}
		return serious;
	}

	private boolean isOld(Problem problem) {
		return problem.kind().isSerious() && now() - problem.since() >= DAY;
	}

	/** A flapping problem is announced again if it stays. */
	private boolean isNew(Problem problem) {
		Problem known = this.told.get(problem.key());
		return known == null || known.kind() != problem.kind() || this.flapping.isAnnounced(problem.key());
	}

	private List<Problem> confirmed(List<Problem> changed, boolean begins, Map<String, Long> before) {
		List<Problem> confirmed = new ArrayList<>();
		for (Problem problem : changed) {
			String change = problem.key() + " " + problem.kind() + " " + begins;
			long since = before.getOrDefault(change, now());
			this.noticed.put(change, since);
			if (now() - since >= secondsToLast(problem, begins)) {
				confirmed.add(problem);
			}
		}
		confirmed.sort(Problem.ORDER);
		return confirmed;
	}

	/**
	 * How long a change must last before it is reported. The restart of a node, as in an
	 * upgrade, should alert nobody.
	 */
	private long secondsToLast(Problem problem, boolean begins) {
		if (this.flapping.isAnnounced(problem.key())) {
			return Flapping.SETTLED;
		}
		if (!begins) {
			return 15;
		}
		return switch (problem.kind()) {
			case NODE_STOPPED, INDEX_STALE -> 60;
			default -> 5;
		};
	}

	private long now() {
		return this.clock.instant().getEpochSecond();
	}

}
