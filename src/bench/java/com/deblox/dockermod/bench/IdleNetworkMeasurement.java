package com.deblox.dockermod.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Measures what an idle host spends while all hosts share a spread network: on the
 * heartbeats of its node, the checks of its paths and its firewall, and its name server.
 */
final class IdleNetworkMeasurement {

	private static final String NETWORK = "bench-idle";

	/** Java's compilers come to rest in this time. */
	private static final Duration SETTLING = Duration.ofSeconds(40);

	private static final int MINUTES = 2;

	private IdleNetworkMeasurement() {
	}

	static Measurement create() {
		Figure traffic = Figure.atMost("network.idle.traffic", 60, "kB");
		Figure cpu = Figure.atMost("network.idle.cpu", 2, "s");
		return new Measurement(List.of(traffic, cpu), (lab, report) -> {
			try (BenchNetworks networks = new BenchNetworks(lab)) {
				networks.create(NETWORK, true);
				for (BenchHost host : lab.hosts()) {
					networks.run("idle-" + host.name(), NETWORK, host);
				}
				Wait.pause(SETTLING);
				Usage before = Usage.of(lab);
				Wait.pause(Duration.ofMinutes(MINUTES));
				Usage after = Usage.of(lab);
				int hosts = lab.hosts().size();
				report.add(traffic, (after.bytes() - before.bytes()) / 1e3 / MINUTES / hosts / (hosts - 1),
						"a minute for each neighbour of a host, with %d hosts", hosts);
				report.add(cpu, (after.seconds() - before.seconds()) / MINUTES / hosts,
						"of CPU time a minute for a host, with %d hosts", hosts);
			}
		});
	}

	/** The sums of all hosts since their start. */
	private record Usage(long bytes, double seconds) {

		static Usage of(BenchLab lab) throws IOException {
			long bytes = 0;
			double seconds = 0;
			for (BenchHost host : lab.hosts()) {
				LinuxProcess node = lab.nodeProcess(host);
				LinuxProcess server = lab.nameServerProcess(host);
				bytes += node.bytesOf("eth0");
				seconds += node.cpuSeconds() + node.cpuSecondsOfChildren()
						+ ((server != null) ? server.cpuSeconds() : 0);
			}
			return new Usage(bytes, seconds);
		}

	}

}
