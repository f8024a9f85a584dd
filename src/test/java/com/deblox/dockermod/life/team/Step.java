package com.deblox.dockermod.life.team;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * What a person or a host does. As text, {@code deploy:site@node2+3+die:site} deploys the
 * site through node2, and three seconds later the host of its data dies. A step that does
 * not fit the state does nothing, so any part of a life is a life.
 *
 * @param target a project, a host, or a variant of the verb
 * @param via the node to which the person connects, or else the next one that is up
 * @param delay the seconds after which the overlapping step begins
 */
record Step(Verb verb, String target, String via, int delay, @Nullable Step overlapping) {

	private static final Pattern TEXT = Pattern.compile("([a-z]+)(?::(\\w+))?(?:@(node\\d))?(?:\\+(\\d+)\\+(.+))?");

	private static final String FIRST = "node1";

	Step(Verb verb, String target, String via) {
		this(verb, target, via, 0, null);
	}

	static List<Step> parseAll(String text) {
		return Stream.of(text.strip().split("\\s+", -1)).map(Step::parse).toList();
	}

	static String describe(List<Step> steps) {
		return steps.stream().map(Step::toString).collect(Collectors.joining(" "));
	}

	static Step parse(String text) {
		Matcher parts = TEXT.matcher(text);
		if (!parts.matches()) {
			throw new IllegalArgumentException("'" + text + "' is no step: write it as deploy:site@node2+3+die:site");
		}
		return new Step(Verb.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
				(parts.group(2) != null) ? parts.group(2) : "", (parts.group(3) != null) ? parts.group(3) : FIRST,
				(parts.group(4) != null) ? Integer.parseInt(parts.group(4)) : 0,
				(parts.group(5) != null) ? parse(parts.group(5)) : null);
	}

	Step with(int delay, Step other) {
		return new Step(this.verb, this.target, this.via, delay, other);
	}

	@Override
	public String toString() {
		return this.verb.name().toLowerCase(Locale.ROOT) + (this.target.isEmpty() ? "" : ":" + this.target)
				+ (this.via.equals(FIRST) ? "" : "@" + this.via)
				+ ((this.overlapping != null) ? "+" + this.delay + "+" + this.overlapping : "");
	}

	/** The verbs of people, and from {@link #REBOOT} on those of hosts. */
	enum Verb {

		DEPLOY,

		/** Deploys a version that never gets healthy. */
		BAD,

		/** Deploys the site with a failover policy from now on. */
		PROTECT,

		/** Pushes a new version to the project's branch, which it follows from now on. */
		PUSH,

		/** Renames the project's volume, and follows the remedy of the objection. */
		RENAME,

		/** Removes the project, prunes, and deploys it again. */
		REMOVE,

		ROLLBACK, RESTART, TASK,

		/** Its target is empty, {@code try} or {@code hourly}. */
		BACKUP,

		RESTORE, MOVE, DRAIN, PRUNE, PURGE, REVOKE,

		/** Like {@link #RECOVER}, it means the host that was lost last by default. */
		UNREGISTER,

		RECOVER,

		/** Gives up the data that a project has lost with a host. */
		FORGET,

		/** Runs a command that the last message has named. Its target chooses which. */
		ADVICE,

		/** Waits until the next run of the job has ended. */
		WAIT,

		/** Its target is a host, or a project for the host of its data. */
		REBOOT,

		/** The host loses its power for a moment. */
		RESET,

		CUT,

		/** Unlike a cut, it can strike a second host. */
		DIE,

		/** The host that was lost last returns with its disk. */
		RETURN,

		/** That host returns with an empty disk. */
		WIPE,

		/** The timer of the host that is cut off starts its hourly backup. */
		STRAY,

		/** The node stops for a while, and its containers run on. */
		UPGRADE,

		/** A firewall drops the packets of the spread networks in front of a host. */
		BLOCK,

		UNBLOCK,

		/** As the first step, it lets the cluster begin with one host. */
		ALONE,

		/** The other hosts join that one. */
		GROW;

		boolean isOfHost() {
			return compareTo(REBOOT) >= 0;
		}

	}

}
