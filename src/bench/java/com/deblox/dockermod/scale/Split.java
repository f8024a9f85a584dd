package com.deblox.dockermod.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Pauses nodes for random times, and measures their return. The rounds take turns with
 * the nodes of one process, the oldest member, and both. Half of them pause a second
 * time, while the nodes are returning.
 */
final class Split {

	private static final Duration LIMIT = Duration.ofMinutes(2);

	/** A round that has missed its limit goes on, to show whether restarts end it. */
	private static final Duration OVERTIME = Duration.ofMinutes(5);

	private static final Duration REPORTS = Duration.ofSeconds(20);

	private static final Duration INTERVAL = Duration.ofMillis(250);

	private static final Duration SETTLED = Duration.ofSeconds(10);

	private final Fleet fleet;

	private final long seed;

	private final Random random;

	Split(Fleet fleet, long seed) {
		this.fleet = fleet;
		this.seed = seed;
		this.random = new Random(seed);
	}

	void run(int rounds) throws IOException {
		Out.line("DOCKERMOD_SEED=" + this.seed + " repeats these pauses.");
		Out.row("paused", List.of("whole, s", "lists, s", "CPU, s"));
		for (int round = 0; round < rounds; round++) {
			Set<Long> pids = new TreeSet<>();
			if (round % 3 != 1) {
				pids.add(this.fleet.firstCrowd().pid());
			}
			if (round % 3 != 0) {
				pids.add(oldest().pid());
			}
			String name = List.of("one process", "the oldest", "both").get(round % 3) + " for " + pause(pids) + " s";
			if (round % 4 >= 2) {
				int gap = this.random.nextInt(1, 11);
				Time.pause(Duration.ofSeconds(gap));
				name += ", after " + gap + " s for " + pause(pids) + " s";
			}
			measureReturn(name);
		}
	}

	/** Returns the seconds of the pause. */
	private int pause(Set<Long> pids) throws IOException {
		int seconds = this.random.nextInt(5, 41);
		String all = pids.stream().map(String::valueOf).collect(Collectors.joining(" "));
		try {
			ScaleLab.run("kill -s STOP " + all);
			// the paused nodes miss these changes, of their own daemons and of the others
			this.fleet.daemons().forEach(Split::startContainer);
			Time.pause(Duration.ofSeconds(seconds));
		}
		finally {
			ScaleLab.run("kill -s CONT " + all);
		}
		return seconds;
	}

	private static void startContainer(StandIn daemon) {
		daemon.setRunning(Objects.requireNonNull(daemon.create("", Map.of())).id(), true);
	}

	/** After a short pause, a node can be lost only when it has woken up. */
	private void measureReturn(String name) throws IOException {
		List<ScaleNode> nodes = this.fleet.nodes();
		ProcessUsage resumed = ProcessUsage.read(nodes);
		ProcessUsage untilWhole;
		double right;
		do {
			awaitWhole(name, resumed);
			untilWhole = ProcessUsage.read(nodes).since(resumed);
			right = new Indexes(this.fleet).await() - resumed.seconds();
		}
		// after a long wait for the lists, the cluster can have been split in between
		while (obstacle() != null
				|| (right - untilWhole.seconds() > SETTLED.toSeconds() && untilWhole.seconds() <= LIMIT.toSeconds()));
		Out.figures(name, untilWhole.seconds(), right, processorTime(untilWhole));
		if (untilWhole.seconds() > LIMIT.toSeconds()) {
			throw new IOException("The cluster was whole only after more than two minutes");
		}
	}

	/** Beyond the limit, the CPU use tells starved nodes from stuck ones. */
	private void awaitWhole(String name, ProcessUsage resumed) throws IOException {
		ProcessUsage reported = resumed;
		for (String obstacle = obstacle(); obstacle != null; obstacle = obstacle()) {
			double seconds = Time.now() - resumed.seconds();
			if (seconds > LIMIT.plus(OVERTIME).toSeconds()) {
				throw new IOException("Seven minutes after the pause of " + name + ", " + obstacle);
			}
			if (seconds > LIMIT.toSeconds() && Time.now() - reported.seconds() > REPORTS.toSeconds()) {
				ProcessUsage now = ProcessUsage.read(this.fleet.nodes());
				ProcessUsage used = now.since(reported);
				Out.line("After " + Math.round(seconds) + " s, " + obstacle + ". The nodes use "
						+ Out.number(processorTime(used) / used.seconds()) + " cores.");
				reported = now;
			}
			Time.pause(INTERVAL);
		}
	}

	private static double processorTime(ProcessUsage usage) {
		return usage.nodes().values().stream().mapToDouble(ProcessUsage.Used::processor).sum();
	}

	/** Returns {@code null} if each node has all nodes. */
	private @Nullable String obstacle() {
		List<ScaleNode> nodes = this.fleet.nodes();
		for (ScaleNode node : nodes) {
			Answer answer = node.get("/cluster/nodes");
			if (!answer.isOk()) {
				return node + " answers " + answer;
			}
			long up = answer.json()
				.path("nodes")
				.valueStream()
				.filter((one) -> one.path("state").asString().equals("up"))
				.count();
			if (up < nodes.size()) {
				return node + " has only " + up + " nodes";
			}
		}
		return null;
	}

	/** Only the log of a node tells the order of the members. */
	private ScaleNode oldest() throws IOException {
		String address = this.fleet.firstSeparate().oldestMember();
		return this.fleet.nodes()
			.stream()
			.filter((node) -> node.address().equals(address))
			.findAny()
			.orElseThrow(() -> new IOException("No node has the address of the oldest member, '" + address + "'"));
	}

}
