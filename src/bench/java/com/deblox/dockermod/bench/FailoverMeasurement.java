package com.deblox.dockermod.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.CommonLog;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fails a host that has a web server for each failover policy, and waits until both
 * answer at their published ports on other hosts. The time includes the start of
 * {@code script/cluster}.
 */
final class FailoverMeasurement {

	static final String PREFIX = "restart.";

	private static final List<Fault> FAULTS = List.of(new Fault("power", "kill-host", "start-host"),
			new Fault("cut", "cut", "heal"), new Fault("hang", "hang-host", "resume-host"),
			new Fault("node", "hang", "resume"));

	private static final Policy SIMPLE = new Policy("simple", "on-node-failure-or-split", 18091, 20);

	private static final Policy STRONG = new Policy("strong", "on-node-failure", 18092, 25);

	private static final List<Policy> PROMISES = List.of(SIMPLE, STRONG);

	private static final Figure OVERLAPS = Figure.atMost(PREFIX + "overlaps", 0, "times");

	/** A silent host must not delay the request to the next one. */
	private static final int CONNECT_MILLIS = 100;

	private static final int READ_MILLIS = 1000;

	private final BenchLab lab;

	private final Path folder;

	private final CommonLog log;

	private final List<CommonLog.Overlap> overlaps = new ArrayList<>();

	private int rounds;

	private FailoverMeasurement(BenchLab lab) throws IOException {
		this.lab = lab;
		this.folder = BenchLab.sharedFolder().resolve("bench");
		this.log = new CommonLog(this.folder);
	}

	static Measurement create() {
		Stream<Figure> times = FAULTS.stream().flatMap((fault) -> PROMISES.stream().map(fault::figure));
		return new Measurement(Stream.concat(times, Stream.of(OVERLAPS)).toList(),
				(lab, report) -> new FailoverMeasurement(lab).measure(report));
	}

	private void measure(Report report) throws IOException {
		int count = Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_ROUNDS", "2"));
		for (Fault fault : FAULTS) {
			List<List<Result>> results = new ArrayList<>();
			for (int i = 0; i < count; i++) {
				results.add(round(fault, this.lab.hosts().get(this.rounds++ % this.lab.hosts().size())));
			}
			for (Policy promise : PROMISES) {
				add(report, fault, promise,
						results.stream().map((round) -> round.get(PROMISES.indexOf(promise))).toList());
			}
		}
		List<CommonLog.Overlap> paused = this.overlaps.stream().filter(CommonLog.Overlap::isAfterPause).toList();
		report.add(OVERLAPS, this.overlaps.size() - paused.size(),
				"of the strong promise in %d faults; also %d after a frozen host resumed, for at most %d ms",
				this.rounds, paused.size(), paused.stream().mapToLong(CommonLog.Overlap::millis).max().orElse(0));
	}

	private static void add(Report report, Fault fault, Policy promise, List<Result> results) throws IOException {
		String times = results.stream()
			.map((result) -> String.format(Locale.ROOT, "%.1f", result.elsewhere()))
			.collect(Collectors.joining(", "));
		if (fault.leavesRunning(promise)) {
			report.add(fault.figure(promise), results.stream().mapToDouble(Result::silence).max().orElseThrow(),
					"the longest time without an answer; on another host after %s s", times);
		}
		else {
			report.add(fault.figure(promise),
					Comparison.median(results.stream().mapToDouble(Result::elsewhere).toArray()),
					"on another host after %s s", times);
		}
	}

	/** Returns a result for each failover policy. */
	private List<Result> round(Fault fault, BenchHost host) throws IOException {
		try (Parallel threads = new Parallel(PROMISES.size() + 1)) {
			start(SIMPLE, host);
			String id = start(STRONG, host);
			List<Result> results;
			try {
				long start = System.nanoTime();
				List<Callable<List<Result>>> tasks = new ArrayList<>(List.of(() -> {
					BenchLab.script(fault.begin(), host.name());
					return List.of();
				}));
				PROMISES.forEach((promise) -> tasks.add(() -> List.of(watch(promise, host, fault, start))));
				results = threads.run(tasks).stream().flatMap(List::stream).toList();
				if (fault.end().equals("resume-host")) {
					this.log.resumes(name(STRONG), id);
				}
			}
			finally {
				BenchLab.script(fault.end(), host.name());
				BenchLab.script("wait");
			}
			Wait.until(host.name() + " has removed its copies",
					() -> !host.listDirectly().send().text().contains("/bench-restart-"));
			this.overlaps.addAll(this.log.take(name(STRONG)).overlaps());
			return results;
		}
		finally {
			for (Policy promise : PROMISES) {
				host.node().delete("/containers/" + name(promise) + "?force=1").send();
			}
		}
	}

	/**
	 * Each round has fresh containers, because frequent failovers make a container wait.
	 */
	private String name(Policy promise) {
		return "bench-restart-" + promise.name() + "-" + this.rounds;
	}

	private String start(Policy promise, BenchHost host) throws IOException {
		ObjectNode spec = JsonMapper.shared().createObjectNode().put("Image", "busybox").put("StopSignal", "SIGKILL");
		spec.putArray("Cmd").add("sh").add("-c").add("httpd; " + CommonLog.WRITER);
		spec.putArray("Env")
			.add("NAME=" + name(promise))
			.add("reschedule:" + promise.policy())
			.add("constraint:node==~" + host.name());
		spec.putObject("ExposedPorts").putObject("80/tcp");
		ObjectNode hostConfig = spec.putObject("HostConfig");
		hostConfig.putArray("Binds").add(this.folder + ":/log");
		hostConfig.putObject("PortBindings")
			.putArray("80/tcp")
			.addObject()
			.put("HostPort", Integer.toString(promise.port()));
		HttpCall.Response created = host.node()
			.post("/containers/create?name=" + name(promise), spec.toString())
			.send();
		HttpCall.Response started = host.node().post("/containers/" + name(promise) + "/start", "").send();
		if (created.status() != 201 || started.status() != 204) {
			throw new IOException(name(promise) + " does not start: " + created.text() + started.text());
		}
		Wait.until(name(promise) + " answers on " + host.name(), () -> answers(host, promise));
		return created.json().path("Id").asString();
	}

	private Result watch(Policy promise, BenchHost old, Fault fault, long start) throws IOException {
		List<Long> answers = new ArrayList<>(List.of(start));
		Wait.until(name(promise) + " answers on another host", () -> {
			boolean isElsewhere = this.lab.hosts()
				.stream()
				.anyMatch((host) -> !host.equals(old) && answers(host, promise));
			if (isElsewhere || (fault.leavesRunning(promise) && answers(old, promise))) {
				answers.add(System.nanoTime());
			}
			return isElsewhere;
		});
		long silence = IntStream.range(1, answers.size())
			.mapToLong((i) -> answers.get(i) - answers.get(i - 1))
			.max()
			.orElseThrow();
		return new Result((answers.getLast() - start) / 1e9, silence / 1e9);
	}

	/** Docker's proxy accepts connections before the server does. */
	private static boolean answers(BenchHost host, Policy promise) {
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(host.node().host(), promise.port()), CONNECT_MILLIS);
			socket.setSoTimeout(READ_MILLIS);
			socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
			return socket.getInputStream().read() == 'H';
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * A fault.
	 *
	 * @param name its name in the figures
	 * @param begin the command of the lab that begins it
	 * @param end the command that ends it
	 */
	private record Fault(String name, String begin, String end) {

		/**
		 * The policy on-node-failure-or-split waits a minute for a node whose host
		 * answers.
		 */
		boolean leavesRunning(Policy promise) {
			return this.name.equals("node") && promise.equals(SIMPLE);
		}

		Figure figure(Policy promise) {
			return Figure.atMost(PREFIX + this.name + "." + promise.name(), promise.aim(), "s");
		}

	}

	/**
	 * A failover policy under test.
	 *
	 * @param name its name in the figures
	 * @param policy the policy's value
	 * @param port the published port of its container
	 * @param aim the most seconds without an answer
	 */
	private record Policy(String name, String policy, int port, int aim) {
	}

	/**
	 * The times of a container in a round, in seconds.
	 *
	 * @param elsewhere the time until it answered on another host
	 * @param silence the longest time without an answer from any host
	 */
	private record Result(double elsewhere, double silence) {
	}

}
