package com.deblox.dockermod.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Cuts hosts off, and measures when the name {@code web} is right on all of them. Each
 * host has two containers of this name. During each cut, one of them starts or stops on
 * each side.
 */
final class NameCuts {

	private static final Pattern ADDRESS = Pattern.compile("(?m)^Address: ([0-9.]+)$");

	/** A shorter cut need not remove any name. */
	private static final Duration LONG = Duration.ofSeconds(12);

	private final BenchLab lab;

	private final Map<BenchHost, BenchNetworks.Member> askers = new LinkedHashMap<>();

	/** The address of each second container that runs. */
	private final Map<BenchHost, String> seconds = new HashMap<>();

	private final DoubleStream.Builder gone = DoubleStream.builder();

	private final DoubleStream.Builder right = DoubleStream.builder();

	NameCuts(BenchLab lab, BenchNetworks networks, String network) throws IOException {
		this.lab = lab;
		for (BenchHost host : lab.hosts()) {
			this.askers.put(host, networks.run("first-" + host.name(), network, host));
			this.seconds.put(host, networks.run("second-" + host.name(), network, host).address());
		}
		awaitRight(lab.hosts());
	}

	/** Cuts a host off, heals it, and describes what happened. */
	String cut(BenchHost host, Duration length) throws IOException {
		List<BenchHost> others = this.lab.hosts().stream().filter((other) -> !other.equals(host)).toList();
		Map<BenchHost, String> engines = Map.of(host, this.lab.engineSocket(host), others.getFirst(),
				this.lab.engineSocket(others.getFirst()));
		String text = "  " + host.name() + " for " + length.toMillis() / 1e3 + " s: ";
		BenchLab.script("cut", host.name());
		long start = System.nanoTime();
		try {
			for (Map.Entry<BenchHost, String> engine : engines.entrySet()) {
				toggle(engine.getKey(), engine.getValue());
			}
			if (length.compareTo(LONG) >= 0) {
				awaitRight(others);
				awaitRight(List.of(host));
				text += "gone after " + since(start, this.gone) + ", ";
			}
			Wait.pause(length.minusNanos(System.nanoTime() - start));
		}
		finally {
			BenchLab.script("heal", host.name());
		}
		start = System.nanoTime();
		awaitRight(this.lab.hosts());
		return text + "right after " + since(start, this.right);
	}

	private void toggle(BenchHost host, String engine) throws IOException {
		String name = "second-" + host.name();
		if (this.seconds.remove(host) != null) {
			BenchNetworks.docker(engine, "kill " + name);
		}
		else {
			BenchNetworks.docker(engine, "start " + name);
			this.seconds.put(host, BenchNetworks.docker(engine,
					"inspect -f {{range.NetworkSettings.Networks}}{{.IPAddress}}{{end}} " + name));
		}
	}

	/** Waits until these hosts get the addresses of each other, and no others. */
	private void awaitRight(List<BenchHost> hosts) throws IOException {
		List<BenchNetworks.Member> askers = hosts.stream().map(this.askers::get).toList();
		Set<String> expected = Stream
			.concat(askers.stream().map(BenchNetworks.Member::address), hosts.stream().map(this.seconds::get))
			.filter(Objects::nonNull)
			.collect(Collectors.toSet());
		Wait.until("web is " + expected, () -> {
			for (BenchNetworks.Member asker : askers) {
				String answer = asker.run("busybox", "nslookup", "-type=a", "web.", "127.0.0.11");
				if (!expected
					.equals(ADDRESS.matcher(answer).results().map((one) -> one.group(1)).collect(Collectors.toSet()))) {
					return false;
				}
			}
			return true;
		});
	}

	private static String since(long start, DoubleStream.Builder values) {
		double seconds = (System.nanoTime() - start) / 1e9;
		values.add(seconds);
		return String.format(Locale.ROOT, "%.2f s", seconds);
	}

	double[] gone() {
		return this.gone.build().toArray();
	}

	double[] right() {
		return this.right.build().toArray();
	}

}
