package com.deblox.dockermod.features.failover;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Lab;

/**
 * A random fault of {@link FailoverFaultLabTests}, and its effect on the containers with
 * a failover policy.
 *
 * @param hosts the hosts that it hits at once
 * @param millis its length, or that of each cut of a flapping link
 * @param isLong whether it then lasts until the containers have failed over
 */
record FailoverFault(Kind kind, List<String> hosts, int millis, boolean isLong) {

	private static final List<Kind> OF_TWO = List.of(Kind.POWER, Kind.CUT, Kind.HUNG_HOST, Kind.KILLED_NODE);

	private static final List<Kind> OF_ALL = List.of(Kind.POWER, Kind.KILLED_NODE, Kind.RESTART);

	static FailoverFault draw(Random random) {
		List<String> hosts = new ArrayList<>(Lab.NODES);
		Collections.shuffle(hosts, random);
		int spread = random.nextInt(25);
		if (spread == 0) {
			return new FailoverFault(pick(OF_ALL, random), Lab.NODES, random.nextInt(5000), false);
		}
		if (spread < 3) {
			return new FailoverFault(pick(OF_TWO, random), hosts.subList(0, 2), random.nextInt(26_000), false);
		}
		Kind kind = pick(
				Stream.of(Kind.values()).flatMap((one) -> Collections.nCopies(one.weight, one).stream()).toList(),
				random);
		int length = random.nextInt(3);
		boolean isLong = length == 2 && (kind.loss == Loss.HOST || kind.loss == Loss.NODE);
		// the middle lengths end while a node is lost, a lease expires, or a container
		// fails over
		int millis = switch (kind) {
			case FLAPPING_LINK, KILLED_GUARD -> random.nextInt(300, 3000);
			case RESTART -> random.nextInt(5000);
			default -> (length == 1) ? random.nextInt(8000, 25_000) : random.nextInt(isLong ? 2000 : 8000);
		};
		return new FailoverFault(kind, hosts.subList(0, 1), millis, isLong);
	}

	private static Kind pick(List<Kind> kinds, Random random) {
		return kinds.get(random.nextInt(kinds.size()));
	}

	/** Whether the fault lasts until a container runs on another host. */
	boolean mustMove(String host, boolean isStrong) {
		return this.isLong && this.hosts.contains(host) && (isStrong || this.kind.loss == Loss.HOST);
	}

	/**
	 * Whether it is certain that a container stays. Each limit is some seconds below the
	 * time after which a container may fail over.
	 * @param silent the seconds from the first command to the end of the last one; for a
	 * flapping link, those of the longest cut
	 * @param absent the seconds until the nodes were ready again
	 */
	boolean mustStay(String host, boolean isStrong, double silent, double absent) {
		if (this.hosts.size() == 1 && !this.hosts.contains(host)) {
			return true;
		}
		if (this.hosts.equals(Lab.NODES)) {
			return absent < 100;
		}
		return switch (this.kind.loss) {
			case HOST -> isStrong ? absent < 14 : (silent < 11 && absent < 55);
			case NODE -> absent < (isStrong ? 14 : 55);
			case PLANNED -> absent < 100;
			case LINK -> silent < 4;
			case NONE -> true;
		};
	}

	@Override
	public String toString() {
		return this.kind.label + " of " + String.join("+", this.hosts);
	}

	/** The parts that the other nodes miss. */
	enum Loss {

		HOST, NODE, PLANNED, LINK, NONE

	}

	/** The kinds, with the commands of the lab that start and end them. */
	enum Kind {

		POWER("power failure", 4, Loss.HOST, "kill-host", "start-host"),

		CUT("cut", 4, Loss.HOST, "cut", "heal"),

		HUNG_HOST("hang", 3, Loss.HOST, "hang-host", "resume-host"),

		CUT_WITH_HUNG_DAEMON("cut with hung daemon", 2, Loss.HOST, "hang-engine cut", "heal resume-engine"),

		KILLED_NODE("killed node", 2, Loss.NODE, "kill", "start"),

		HUNG_NODE("hung node", 2, Loss.NODE, "hang", "resume"),

		RESTART("orderly restart", 1, Loss.PLANNED, "stop", "start"),

		KILLED_DAEMON("killed daemon", 1, Loss.NONE, "kill-engine", "start-engine"),

		HUNG_DAEMON("hung daemon", 1, Loss.NONE, "hang-engine", "resume-engine"),

		KILLED_GUARD("killed guard", 1, Loss.NONE, "kill-guard", "start-guard"),

		FLAPPING_LINK("flapping link", 1, Loss.LINK, "cut", "heal");

		private final String label;

		private final int weight;

		private final Loss loss;

		private final String begin;

		private final String end;

		Kind(String label, int weight, Loss loss, String begin, String end) {
			this.label = label;
			this.weight = weight;
			this.loss = loss;
			this.begin = begin;
			this.end = end;
		}

		List<String> begin() {
			return List.of(this.begin.split(" ", -1));
		}

		List<String> end() {
			return List.of(this.end.split(" ", -1));
		}

	}

}
