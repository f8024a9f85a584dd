package com.deblox.dockermod.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Lists and creates many containers, and compares this with parallel calls to all
 * daemons.
 */
final class ListMeasurements {

	private static final int ROUNDS = 31;

	private static final int CREATE_WARM_UP_ROUNDS = 3;

	/** For each container, the time in which the nodes can still work on the changes. */
	private static final Duration AFTERMATH = Duration.ofMillis(7);

	private ListMeasurements() {
	}

	/** The time of the list of all containers. */
	static Measurement list(Api api, int containers, double aim) {
		Figure figure = Figure.atMost(api.listFigure(containers), aim, "x direct");
		Duration warmUp = Duration.ofSeconds(15);
		return new Measurement(figure, (lab, report) -> {
			lab.stock().resize(containers);
			try (Callers direct = direct(lab); Callers node = new Callers(api.list(lab.first()))) {
				node.perSecond(warmUp);
				direct.perSecond(warmUp.dividedBy(7));
				Comparison times = Comparison.of(ROUNDS, direct::callOnce, node::callOnce);
				report.add(figure, times.ratio(1), "%.1f ms, direct %.1f ms", times.median(1), times.median(0));
			}
		});
	}

	/** The time of a page of containers, which comes from the index. */
	static Measurement index(int containers, double aim) {
		Figure figure = Figure.atMost("containers.index." + containers, aim, "x direct");
		Duration warmUp = Duration.ofSeconds(10);
		String path = "/cluster/containers?sort=-created";
		return new Measurement(figure, (lab, report) -> {
			lab.stock().resize(containers);
			Endpoint node = lab.first().node();
			try (Callers direct = direct(lab);
					Callers page = new Callers(node.get(path));
					Callers largePage = new Callers(node.get(path + "&limit=1000"))) {
				page.perSecond(warmUp);
				direct.perSecond(warmUp.dividedBy(5));
				Comparison times = Comparison.of(ROUNDS, direct::callOnce, page::callOnce, largePage::callOnce);
				report.add(figure, times.ratio(1), "a page of 100 in %.1f ms, of 1000 in %.1f ms, direct %.1f ms",
						times.median(1), times.median(2), times.median(0));
			}
		});
	}

	private static Callers direct(BenchLab lab) {
		return new Callers(lab.hosts().stream().map(BenchHost::listDirectly).toList());
	}

	/**
	 * The time to create several containers with one action. The nodes also follow the
	 * direct creates, on the same CPUs, so their cost for those is a figure, too.
	 */
	static Measurement create(int instances, int rounds, double aim) {
		Figure figure = Figure.atMost("create." + instances, aim, "x direct");
		Figure cpu = Figure.atMost(figure.name() + ".cpu", 7, "ms");
		Figure followed = Figure.atMost(figure.name() + ".followed", 3, "ms");
		return new Measurement(List.of(figure, cpu, followed), (lab, report) -> {
			if (rounds > 1) {
				CpuTime ignored = new CpuTime(lab);
				Comparison.of(CREATE_WARM_UP_ROUNDS, () -> createDirectly(lab, instances, ignored),
						() -> create(lab, instances, ignored));
			}
			CpuTime direct = new CpuTime(lab);
			CpuTime throughNode = new CpuTime(lab);
			Comparison times = Comparison.of(rounds, () -> createDirectly(lab, instances, direct),
					() -> create(lab, instances, throughNode));
			report.add(figure, times.ratio(1), "%.2f s, direct %.2f s", times.median(1), times.median(0));
			report.add(cpu, throughNode.ofNodes(), "of all nodes, for a create through a node");
			report.add(followed, direct.ofNodes(), "of all nodes, for a create directly at a daemon");
			report.print(direct.describe("to the daemon"));
			report.print(throughNode.describe("through a node"));
		});
	}

	private static double createDirectly(BenchLab lab, int instances, CpuTime used) throws IOException {
		removeAll(lab, instances);
		try (Stock.Batch batch = new Stock.Batch(lab.stock().creates(instances))) {
			return seconds(instances, used, () -> {
				long start = System.nanoTime();
				int errors = batch.run();
				if (errors > 0) {
					throw new IOException(errors + " direct creates failed");
				}
				return instances * 1e9 / (System.nanoTime() - start);
			});
		}
	}

	private static double create(BenchLab lab, int instances, CpuTime used) throws IOException {
		removeAll(lab, instances);
		try (Callers caller = new Callers(lab.first()
			.node()
			.post("/", "{\"action\": \"create-raw-container\", \"instances\": " + instances + ", \"body\": "
					+ Stock.SPEC + "}"))) {
			return seconds(instances, used, () -> instances * 1e3 / caller.call());
		}
	}

	private static void removeAll(BenchLab lab, int instances) throws IOException {
		lab.stock().resize(0);
		Wait.pause(AFTERMATH.multipliedBy(instances));
	}

	private static double seconds(int instances, CpuTime used, Comparison.Sample creates) throws IOException {
		double seconds = instances / used.add(creates);
		used.addAftermath(AFTERMATH.multipliedBy(instances));
		return seconds;
	}

}
