package com.deblox.dockermod.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Restarts all nodes one after the other, each as soon as the last one is ready, while
 * clients inspect containers through the other nodes.
 */
final class Upgrade {

	private static final int CLIENTS = 4;

	private final Fleet fleet;

	private final List<StandInContainer> containers;

	/** The phase of each node: 0 before its restart, 1 during it, and 2 after it. */
	private final Map<String, Integer> phases = new ConcurrentHashMap<>();

	private final Symptoms findings = new Symptoms();

	Upgrade(Fleet fleet) {
		this.fleet = fleet;
		this.containers = fleet.containers();
	}

	void run() throws IOException {
		List<Probe> clients = Stream.generate(() -> new Probe(Duration.ofMillis(100), this::inspect))
			.limit(CLIENTS)
			.toList();
		double begin = Time.now();
		double stops = 0;
		List<Double> starts = new ArrayList<>();
		try {
			for (ScaleNode node : this.fleet.nodes()) {
				double stopping = Time.now();
				this.phases.put(node.name(), 1);
				node.stop();
				double starting = Time.now();
				node.start();
				this.phases.put(node.name(), 2);
				stops += starting - stopping;
				starts.add(Time.now() - starting);
			}
			double ready = Time.now();
			double whole = new Indexes(this.fleet).await() - begin;
			double sum = starts.stream().mapToDouble(Double::doubleValue).sum();
			Out.figures("the whole, until all indexes are right, s", whole);
			Out.figures("  the starts, until each node is ready, s", sum);
			Out.figures("  the stops, s", stops);
			Out.figures("  after the last start, s", begin + whole - ready);
			Out.figures("the whole, as a multiple of the starts", whole / sum);
			Out.figures("  of the stops and the starts", whole / (stops + sum));
			Out.figures("one start: the median and the longest, s", Probe.percentile(starts, 50),
					Probe.percentile(starts, 100));
		}
		finally {
			clients.forEach(Probe::finish);
			this.findings.print();
			Out.figures("failed calls, wrong 404 included", this.findings.faults());
		}
	}

	private Answer inspect() {
		ScaleNode asked = Probe.any(this.fleet.nodes().stream().filter((node) -> phase(node.name()) != 1).toList());
		StandInContainer container = Probe.any(this.containers);
		int askedBefore = phase(asked.name());
		int ownerBefore = phase(container.node());
		Answer answer = asked.inspect(container.id());
		String detail = container.name() + " through " + asked + ": " + answer;
		if (answer.status() == 404) {
			this.findings.fault("404 for an existing container", detail);
		}
		else if (answer.isOk()) {
			this.findings.check(answer.json().path("Id").asString().equals(container.id()), "right answers",
					"answers about another container", detail);
		}
		else if (wasAway(asked.name(), askedBefore)) {
			this.findings.count("calls that met the stop of the asked node");
		}
		else {
			this.findings.check(answer.status() == 503 && wasAway(container.node(), ownerBefore),
					"503 for a container of the restarting node", "failed with " + answer.status(), detail);
		}
		return answer;
	}

	private boolean wasAway(String node, int before) {
		return before == 1 || phase(node) != before;
	}

	private int phase(String node) {
		return this.phases.getOrDefault(node, 0);
	}

}
