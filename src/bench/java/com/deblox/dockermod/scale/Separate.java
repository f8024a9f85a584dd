package com.deblox.dockermod.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Takes seconds and memory from few nodes with many containers, each in a process of its
 * own. Unlike a large cluster, they leave room on the CPUs of a small machine.
 */
final class Separate {

	private static final int ROUNDS = 3;

	/** Until the repairs and the compilers of the last change have ended. */
	private static final Duration SETTLING = Duration.ofSeconds(10);

	private final Fleet fleet;

	private final Map<String, List<Double>> figures = new LinkedHashMap<>();

	private final Symptoms findings = new Symptoms();

	Separate(Fleet fleet) {
		this.fleet = fleet;
	}

	/** Returns whether the first index of each new process was right. */
	boolean run(int size) throws IOException {
		while (this.fleet.nodes().size() < size - 1) {
			this.fleet.addSeparate().withFewCompilations().start();
		}
		new Indexes(this.fleet).await();
		Out.progress(this.fleet.nodes().size() + " nodes are up");
		for (int round = 0; round < ROUNDS; round++) {
			SeparateNode guest = this.fleet.addSeparate().withFewCompilations();
			start("join", guest);
			lose(guest);
			start("return", guest);
			Time.pause(SETTLING);
			for (ScaleNode node : this.fleet.nodes()) {
				add("memory of a node, MB", ProcessUsage.residentMegabytes(node));
			}
			guest.kill();
			new Indexes(this.fleet, guest).await();
			this.fleet.forget(guest);
		}
		this.findings.print();
		Out.row(size + " nodes, " + ROUNDS + " rounds", List.of("median", "most"));
		this.figures
			.forEach((name, values) -> Out.figures(name, Probe.percentile(values, 50), Probe.percentile(values, 100)));
		Out.line("The times of a join and a return count from the whole list of members.");
		return this.findings.faults() == 0;
	}

	private void start(String change, SeparateNode guest) throws IOException {
		Time.pause(SETTLING);
		guest.launch();
		double whole = guest.awaitMembers(this.fleet.nodes().size());
		double right = new Indexes(this.fleet).awaitStarts(List.of(guest), this.findings);
		add(change + ": until all indexes are right, s", right - whole);
		add(change + ": until the node serves, too, s", Time.now() - whole);
	}

	private void lose(SeparateNode guest) throws IOException {
		Time.pause(SETTLING);
		double killed = Time.now();
		guest.kill();
		add("loss: until all indexes are right, s", new Indexes(this.fleet, guest).await() - killed);
		double begin = Time.now();
		add("check of all indexes, part of these times, s", new Indexes(this.fleet, guest).await() - begin);
	}

	private void add(String name, double value) {
		this.figures.computeIfAbsent(name, (key) -> new ArrayList<>()).add(value);
	}

}
