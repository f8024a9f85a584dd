package com.deblox.dockermod.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures a network that spans hosts: its speed beside a bridge and swarm mode's
 * overlay, and the time until its names are right.
 */
final class NetworkMeasurements {

	private static final String BRIDGE = "bench-bridge";

	private static final String SPREAD = "bench-spread";

	private static final String SWARM = "bench-swarm";

	private static final Pattern PING = Pattern.compile("= [0-9.]+/([0-9.]+)/");

	private static final int ROUNDS = 7;

	private NetworkMeasurements() {
	}

	static Measurement speed() {
		Figure rate = Figure.atLeast("network.rate", 0.75, "x bridge");
		Figure cost = Figure.atMost("network.cost", 1.5, "x bridge");
		Figure latency = Figure.atMost("network.latency", 2, "x bridge");
		Figure swarmRate = Figure.atLeast("network.rate.swarm", 1, "x swarm");
		Figure swarmCost = Figure.atMost("network.cost.swarm", 1, "x swarm");
		return new Measurement(List.of(rate, cost, latency, swarmRate, swarmCost), (lab, report) -> {
			try (BenchNetworks networks = new BenchNetworks(lab)) {
				networks.create(BRIDGE, false);
				networks.create(SPREAD, true);
				networks.createInSwarm(SWARM);
				Pair bridge = Pair.start(networks, BRIDGE, lab.first(), lab.first());
				Pair spread = Pair.start(networks, SPREAD, lab.first(), lab.last());
				Pair swarm = Pair.start(networks, SWARM, lab.first(), lab.last());
				Comparison rates = Comparison.of(ROUNDS, bridge::transfer, spread::transfer, swarm::transfer);
				Comparison pings = Comparison.of(ROUNDS, bridge::ping, spread::ping, swarm::ping);
				report.add(rate, rates.ratio(1), "%.2f Gbit/s, bridge %.2f", rates.median(1), rates.median(0));
				report.add(cost, spread.cost() / bridge.cost(), "%.2f s of processor time a GB, bridge %.2f",
						spread.cost(), bridge.cost());
				report.add(latency, pings.ratio(1), "%.3f ms, bridge %.3f, swarm %.3f", pings.median(1),
						pings.median(0), pings.median(2));
				report.add(swarmRate, rates.median(1) / rates.median(2), "swarm %.2f Gbit/s", rates.median(2));
				report.add(swarmCost, spread.cost() / swarm.cost(), "swarm %.2f s a GB", swarm.cost());
			}
		});
	}

	/**
	 * Cuts a host off three times for 20 s. {@code DOCKERMOD_CUTS} sets another number,
	 * with random hosts and times, which {@code DOCKERMOD_SEED} repeats.
	 */
	static Measurement names() {
		Figure gone = Figure.atMost("network.names.gone", 12, "s");
		Figure right = Figure.atMost("network.names.right", 2, "s");
		return new Measurement(List.of(gone, right), (lab, report) -> {
			String cuts = System.getenv("DOCKERMOD_CUTS");
			long seed = Long.parseLong(System.getenv().getOrDefault("DOCKERMOD_SEED", "" + System.currentTimeMillis()));
			Random random = new Random(seed);
			report.print("DOCKERMOD_SEED=" + seed + " repeats these cuts.");
			try (BenchNetworks networks = new BenchNetworks(lab)) {
				networks.create(SPREAD, true);
				NameCuts series = new NameCuts(lab, networks, SPREAD);
				for (int i = 0; i < ((cuts != null) ? Integer.parseInt(cuts) : 3); i++) {
					report.print(series.cut(lab.hosts().get(random.nextInt(lab.hosts().size())),
							Duration.ofMillis((cuts != null) ? random.nextInt(1000, 21_000) : 20_000)));
				}
				add(report, gone, series.gone());
				add(report, right, series.right());
			}
		});
	}

	/**
	 * Kills, stops and hangs a node, each {@code DOCKERMOD_ROUNDS} times: with a
	 * neighbour, and as the only node of its network.
	 */
	static Measurement outages() {
		Figure longest = Figure.atMost("network.outage.lookup", 1, "s");
		Figure lost = Figure.atMost("network.outage.lost", 0, "");
		Figure memory = Figure.atMost("network.outage.memory", 35, "MB");
		return new Measurement(List.of(longest, lost, memory), (lab, report) -> {
			List<NodeOutages.Result> results = new ArrayList<>();
			double megabytes = 0;
			for (BenchHost host : List.of(lab.last(), lab.first())) {
				try (BenchNetworks networks = new BenchNetworks(lab)) {
					networks.create(SPREAD, true);
					NodeOutages outages = new NodeOutages(lab, networks, SPREAD, host);
					for (int i = Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_ROUNDS", "1")); i > 0; i--) {
						for (String fault : List.of("kill", "stop", "hang")) {
							results.add(outages.cause(fault, fault.equals("hang") ? "resume" : "start"));
							report.print("  " + fault + ": " + results.getLast());
						}
					}
					megabytes = Math.max(megabytes, outages.nameServerMegabytes());
				}
			}
			report.add(memory, megabytes, "private memory of the name server, after the lookups");
			report.add(longest, results.stream().mapToDouble(NodeOutages.Result::longest).max().orElseThrow(),
					"the longest of %d lookups", results.stream().mapToInt(NodeOutages.Result::lookups).sum());
			report.add(lost, results.stream().mapToDouble((one) -> one.wrong() + one.lostPackets()).sum(),
					"wrong lookups and lost packets in %d outages", results.size());
		});
	}

	private static void add(Report report, Figure figure, double[] seconds) throws IOException {
		if (seconds.length > 0) {
			report.add(figure, DoubleStream.of(seconds).max().orElseThrow(), "the most of %d cuts; median %.2f s",
					seconds.length, Comparison.median(seconds));
		}
	}

	/**
	 * Two containers of a network.
	 *
	 * @param client sends
	 * @param server receives
	 * @param costs the machine's CPU time for each GB, in each transfer
	 */
	private record Pair(BenchNetworks.Member client, BenchNetworks.Member server, List<Double> costs) {

		static Pair start(BenchNetworks networks, String network, BenchHost one, BenchHost other) throws IOException {
			return new Pair(networks.run(network + "-client", network, one),
					networks.run(network + "-server", network, other), new ArrayList<>());
		}

		/** Sends 1 GB, and returns the Gbit/s. */
		double transfer() throws IOException {
			Process receiver = new ProcessBuilder(this.server.command("iperf3", "--server", "--one-off"))
				.redirectOutput(ProcessBuilder.Redirect.DISCARD)
				.redirectError(ProcessBuilder.Redirect.INHERIT)
				.start();
			try {
				Wait.until("iperf3 listens", () -> !this.server.run("ss", "-Hltn", "sport", ":5201").isBlank());
				double before = CpuTime.machine();
				JsonNode received = JsonMapper.shared()
					.readTree(this.client.run("iperf3", "--json", "--bytes", "1G", "--client", this.server.address()))
					.at("/end/sum_received");
				this.costs.add((CpuTime.machine() - before) * 1e6 / received.path("bytes").asDouble());
				return received.path("bits_per_second").asDouble() / 1e9;
			}
			finally {
				receiver.destroyForcibly().onExit().join();
			}
		}

		double cost() {
			return Comparison.median(this.costs.stream().mapToDouble(Double::doubleValue).toArray());
		}

		double ping() throws IOException {
			String output = this.client.run("busybox", "ping", "-q", "-c", "100", "-i", "0.005", this.server.address());
			return Double.parseDouble(PING.matcher(output).results().findFirst().orElseThrow().group(1));
		}

	}

}
