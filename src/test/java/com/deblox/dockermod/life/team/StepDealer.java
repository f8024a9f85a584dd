package com.deblox.dockermod.life.team;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.life.team.Step.Verb;
import org.jspecify.annotations.Nullable;

/** Draws the steps of a life. They depend only on the seed. */
final class StepDealer {

	/** A verb that stands twice is twice as likely. */
	private static final List<Verb> DAILY = verbs("""
			deploy deploy deploy push push push bad bad protect rollback restart restart task backup backup backup
			restore restore move move drain prune prune rename remove purge revoke advice""");

	private static final List<Verb> FAULTS = verbs("reboot reset upgrade block block cut cut cut die die die");

	private static final List<Verb> OF_ONE_HOST = verbs("reboot reset upgrade upgrade grow");

	private static final List<Verb> AFTER_LOSS = verbs("""
			recover recover recover recover unregister unregister advice
			return return return wipe stray stray stray die""");

	private static final List<String> PROJECTS = List.of("site", "site", "reports", "notes");

	private final Random random;

	private int lostHosts;

	private boolean isAlone;

	private boolean isBlocked;

	private StepDealer(Random random) {
		this.random = random;
	}

	static List<Step> deal(long seed, int count) {
		StepDealer dealer = new StepDealer(new Random(new Random(seed).nextLong()));
		List<Step> steps = new ArrayList<>();
		dealer.isAlone = dealer.random.nextInt(4) == 0;
		if (dealer.isAlone) {
			steps.add(Step.parse("alone"));
		}
		PROJECTS.stream().distinct().forEach((name) -> steps.add(new Step(Verb.DEPLOY, name, dealer.pick(Lab.NODES))));
		steps.add(new Step(Verb.BACKUP, "", dealer.pick(Lab.NODES)));
		while (steps.size() < count) {
			Step step = dealer.next(null);
			steps.add(dealer.random.nextBoolean() ? step : step.with(dealer.random.nextInt(15), dealer.next(step)));
		}
		return steps;
	}

	/**
	 * Draws a step. Faults lie where two steps meet, so one that overlaps another is more
	 * often a fault, and aims at the same project.
	 */
	private Step next(@Nullable Step running) {
		Verb verb;
		do {
			verb = pick(drawVerbs(running != null));
		}
		while (verb.isOfHost() && running != null && running.verb().isOfHost());
		note(verb);
		List<String> targets = targetsOf(verb);
		boolean meets = running != null && targets.contains(running.target()) && this.random.nextInt(4) > 0;
		return new Step(verb, meets ? Objects.requireNonNull(running).target() : pick(targets),
				verb.isOfHost() ? Lab.NODES.getFirst() : pick(Lab.NODES));
	}

	private List<Verb> drawVerbs(boolean overlaps) {
		int share = this.random.nextInt(10);
		if (this.isBlocked && this.random.nextInt(3) == 0) {
			return List.of(Verb.UNBLOCK);
		}
		if (this.lostHosts > 0) {
			return (share < 7) ? AFTER_LOSS : DAILY;
		}
		return (share >= (overlaps ? 6 : 2)) ? DAILY : this.isAlone ? OF_ONE_HOST : FAULTS;
	}

	private void note(Verb verb) {
		this.lostHosts = switch (verb) {
			case CUT, DIE -> Math.min(this.lostHosts + 1, 2);
			case RETURN, WIPE -> this.lostHosts - 1;
			default -> this.lostHosts;
		};
		this.isAlone &= verb != Verb.GROW;
		this.isBlocked = verb == Verb.BLOCK || (this.isBlocked && verb != Verb.UNBLOCK);
	}

	private static List<String> targetsOf(Verb verb) {
		return switch (verb) {
			case DEPLOY, PUSH, ROLLBACK, TASK, RESTORE, MOVE -> PROJECTS;
			case BAD, RESTART, RENAME, REMOVE -> List.of("site", "site", "notes");
			case PURGE -> List.of("reports", "notes");
			case BACKUP -> List.of("", "", "try", "hourly");
			case ADVICE -> List.of("0", "1", "2");
			case DRAIN, REBOOT, RESET, UPGRADE, BLOCK, CUT, DIE ->
				List.of("site", "site", "reports", "notes", "node1", "node2");
			default -> List.of("");
		};
	}

	private <T> T pick(List<T> items) {
		return items.get(this.random.nextInt(items.size()));
	}

	private static List<Verb> verbs(String names) {
		return Stream.of(names.split("\\s+", -1)).map((name) -> Step.parse(name).verb()).toList();
	}

}
