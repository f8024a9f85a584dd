package com.deblox.dockermod.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import org.jspecify.annotations.Nullable;

/**
 * Kills, cuts and hangs random nodes under load, and checks after each healing that all
 * indexes become right. The seed repeats the faults, but not the timing of the calls.
 */
final class Faults {

	private static final int SHORTEST_SECONDS = 2;

	/** Well beyond the silence after which a member is lost. */
	private static final int LONGEST_SECONDS = 25;

	private static final double AIM_SECONDS = 5;

	private final Fleet fleet;

	private final long seed;

	private final Random random;

	private final List<SeparateNode> nodes = new ArrayList<>();

	private final List<SeparateNode> starting = new ArrayList<>();

	private final Symptoms findings = new Symptoms();

	private final List<Double> untilWhole = new ArrayList<>();

	private final List<Double> untilRight = new ArrayList<>();

	private final List<Double> untilServing = new ArrayList<>();

	Faults(Fleet fleet, long seed) {
		this.fleet = fleet;
		this.seed = seed;
		this.random = new Random(seed);
	}

	/** Returns whether nothing was lost, doubled or misreported. */
	boolean run(int size, int seconds) throws IOException {
		Out.line("DOCKERMOD_SEED=" + this.seed + " repeats these faults.");
		while (this.nodes.size() < size) {
			this.nodes.add(this.fleet.addSeparate().withFewCompilations());
			this.nodes.getLast().start();
		}
		new Indexes(this.fleet).await();
		FaultLoad load = new FaultLoad(this.fleet, this.findings);
		load.start(new Random(this.random.nextLong()));
		double end = Time.now() + seconds;
		try {
			while (Time.now() < end) {
				load.setChanging(true);
				Time.pause(Duration.ofSeconds(3));
				disturb();
				awaitRecovery(load);
			}
		}
		catch (IOException ex) {
			this.findings.fault("the cluster does not recover", String.valueOf(ex.getMessage()));
		}
		load.finish();
		// the last calls can have changed containers
		Time.pauseUntil(Time.now() + AIM_SECONDS);
		printSummary();
		return this.findings.faults() == 0;
	}

	/** Causes one fault, and ends it. */
	private void disturb() throws IOException {
		List<SeparateNode> order = new ArrayList<>(this.nodes);
		Collections.shuffle(order, this.random);
		Duration time = Duration.ofSeconds(this.random.nextInt(SHORTEST_SECONDS, LONGEST_SECONDS + 1));
		int half = this.random.nextInt(2, order.size() / 2 + 1);
		switch (this.random.nextInt(6)) {
			case 0 -> kill(order.subList(0, 1), time);
			// two at once can take both copies of a part of a shared map with them
			case 1 -> kill(order.subList(0, 2), time);
			case 2 -> hang(order.getFirst(), time);
			case 3 -> cut(order.subList(0, 1), order.subList(1, order.size()), time);
			case 4 -> cut(order.subList(0, half), order.subList(half, order.size()), time);
			default -> cut(order.subList(0, 1), order.subList(1, 2), time);
		}
	}

	private void kill(List<SeparateNode> victims, Duration time) throws IOException {
		Out.progress("kill " + victims + " for " + time.toSeconds() + " s");
		victims.forEach(SeparateNode::kill);
		Time.pause(time);
		for (SeparateNode victim : victims) {
			victim.launch();
			this.starting.add(victim);
		}
	}

	private void hang(SeparateNode victim, Duration time) throws IOException {
		Out.progress("hang " + victim + " for " + time.toSeconds() + " s");
		victim.signal("STOP");
		Time.pause(time);
		victim.signal("CONT");
	}

	/** The clients still reach both sides. */
	private void cut(List<SeparateNode> one, List<SeparateNode> other, Duration time) throws IOException {
		Out.progress("cut " + one + " from " + other + " for " + time.toSeconds() + " s");
		for (ScaleNode node : one) {
			node.namespace().cutFrom(other.stream().map(ScaleNode::address).toList());
		}
		for (ScaleNode node : other) {
			node.namespace().cutFrom(one.stream().map(ScaleNode::address).toList());
		}
		Time.pause(time);
		for (ScaleNode node : this.nodes) {
			node.namespace().heal();
		}
	}

	/** The changes go on during the merge, and rest only for the comparison. */
	private void awaitRecovery(FaultLoad load) throws IOException {
		double healed = Time.now();
		Indexes indexes = new Indexes(this.fleet);
		double whole;
		double right;
		double serving;
		// a member can be removed after the healing, and a right index can go wrong again
		do {
			if (Time.now() - healed > Duration.ofMinutes(5).toSeconds()) {
				throw new IOException("The members or the indexes keep changing");
			}
			Time.await(this::missingMembers);
			load.setChanging(false);
			right = this.starting.isEmpty() ? indexes.await() : indexes.awaitStarts(this.starting, this.findings);
			this.starting.clear();
			serving = Time.now();
			whole = this.nodes.stream().mapToDouble((node) -> node.members().since()).reduce(healed, Math::max);
		}
		while (missingMembers() != null || indexes.difference() != null || whole > right);
		this.untilWhole.add(whole - healed);
		this.untilRight.add(right - whole);
		this.untilServing.add(serving - whole);
		Out.progress("  the member list was whole after " + Out.number(whole - healed)
				+ " s, and all indexes were right " + Out.number(right - whole) + " s later");
		if (right - whole > AIM_SECONDS / 2) {
			Out.progress("  the last difference: " + indexes.lastDifference());
		}
	}

	private @Nullable String missingMembers() {
		return this.nodes.stream()
			.filter((node) -> !node.isAlive() || node.members().size() != this.nodes.size())
			.map((node) -> node + (node.isAlive() ? " has " + node.members().size() + " members" : " has ended"))
			.findFirst()
			.orElse(null);
	}

	private void printSummary() {
		double begin = Time.now();
		String difference = new Indexes(this.fleet).difference();
		double check = Time.now() - begin;
		if (difference != null) {
			this.findings.fault("an index is wrong at the end", difference);
		}
		this.findings.print();
		Out.row("after " + this.untilRight.size() + " healings", List.of("median", "most"));
		Out.figures("until the member list is whole, s", Probe.percentile(this.untilWhole, 50),
				Probe.percentile(this.untilWhole, 100));
		Out.figures("from there until all indexes are right, s", Probe.percentile(this.untilRight, 50),
				Probe.percentile(this.untilRight, 100));
		Out.figures("from there until killed nodes serve again, too, s", Probe.percentile(this.untilServing, 50),
				Probe.percentile(this.untilServing, 100));
		Out.figures("the comparison itself, part of both times, s", check);
		Out.figures("healings beyond the aim of " + Out.number(AIM_SECONDS) + " s",
				(double) this.untilRight.stream().filter((seconds) -> seconds > AIM_SECONDS).count());
		Out.line("Faults: " + this.findings.faults() + ". The status 0 stands for no answer. DOCKERMOD_SEED="
				+ this.seed);
	}

}
