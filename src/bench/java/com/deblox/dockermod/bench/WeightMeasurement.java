package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the restart of a node beside busy containers. The lab's hosts have no systemd,
 * so {@link CpuGroups} give each process the weight that it has on a server.
 */
final class WeightMeasurement {

	static final String PREFIX = "weight";

	private static final Figure BUSY = Figure.atMost(PREFIX + ".restart", 2, "x idle");

	private static final String NODE = "node";

	private static final String SETTING = "CPUWeight=";

	private static final int CONTAINERS = 8;

	private static final int ROUNDS = 3;

	private WeightMeasurement() {
	}

	static Measurement create() {
		return new Measurement(BUSY, WeightMeasurement::measure);
	}

	private static void measure(BenchLab lab, Report report) throws IOException {
		List<BenchHost.Container> containers = new ArrayList<>();
		lab.stock().resize(0);
		try (CpuGroups groups = new CpuGroups()) {
			try {
				arrange(lab, groups);
				double idle = restart(lab, groups, ROUNDS);
				for (int i = 0; i < CONTAINERS; i++) {
					BenchHost.Container container = lab.last().run("dockermod-bench-busy" + i, "while :; do :; done");
					containers.add(container);
					groups.add(container.name(), CpuGroups.DEFAULT_WEIGHT,
							lab.last().engine().get(container.path("json")).send().json().at("/State/Pid").asLong());
				}
				double busy = restart(lab, groups, ROUNDS);
				groups.weigh(NODE, CpuGroups.DEFAULT_WEIGHT);
				report.add(BUSY, busy / idle, "%.1f s, idle %.1f s, without the weight %.1f s", busy, idle,
						restart(lab, groups, 1));
			}
			finally {
				for (BenchHost.Container container : containers) {
					container.close();
				}
			}
		}
	}

	private static void arrange(BenchLab lab, CpuGroups groups) throws IOException {
		BenchHost host = lab.last();
		groups.add(NODE, weightOfUnit(), lab.nodeProcess(host).pid());
		groups.add("docker", CpuGroups.DEFAULT_WEIGHT, lab.engineProcess(host).pid());
		Path containerd = BenchLab.dockerConfig().resolveSibling(host.name()).resolve("containerd.pid");
		groups.add("containerd", CpuGroups.DEFAULT_WEIGHT,
				Long.parseLong(Files.readString(containerd).split(" ", 2)[0]));
		// these stand for other machines, which the containers cannot slow down
		groups.add("others", CpuGroups.HIGHEST_WEIGHT, ProcessHandle.current().pid());
		for (BenchHost other : lab.hosts().subList(0, lab.hosts().size() - 1)) {
			groups.add("others", CpuGroups.HIGHEST_WEIGHT, lab.nodeProcess(other).pid());
			groups.add("others", CpuGroups.HIGHEST_WEIGHT, lab.engineProcess(other).pid());
		}
	}

	private static int weightOfUnit() throws IOException {
		return Files.readAllLines(Path.of("src/main/dist/dockermod.service"))
			.stream()
			.filter((line) -> line.startsWith(SETTING))
			.mapToInt((line) -> Integer.parseInt(line.substring(SETTING.length())))
			.findFirst()
			.orElse(CpuGroups.DEFAULT_WEIGHT);
	}

	/** Returns the median of the seconds to stop, and then to get ready. */
	private static double restart(BenchLab lab, CpuGroups groups, int rounds) throws IOException {
		BenchHost host = lab.last();
		double[] seconds = new double[rounds];
		for (int round = 0; round < rounds; round++) {
			ProcessHandle old = ProcessHandle.of(lab.nodeProcess(host).pid()).orElseThrow();
			long start = System.nanoTime();
			old.destroy();
			// a process that nobody has reaped yet is alive, but has no command
			Wait.until(host.name() + " has stopped", () -> old.info().command().isEmpty());
			double stop = (System.nanoTime() - start) / 1e9;
			groups.run(NODE, "script/cluster start " + host.name() + " --no-wait");
			LinuxProcess process = lab.nodeProcess(host);
			Wait.until(host.name() + " is ready", host::isReady);
			seconds[round] = stop + process.age();
			process.requireAotCache();
			Wait.until(host.name() + " sees all nodes", () -> host.seesAll(lab.hosts().size()));
		}
		return Comparison.median(seconds);
	}

}
