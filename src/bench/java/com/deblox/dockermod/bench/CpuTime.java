package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Adds up the CPU time that some work needs: in the nodes, and in the rest of the
 * machine. Nodes, daemons and clients share the CPUs, so this explains the ratios.
 */
final class CpuTime {

	/** The columns of {@code /proc/stat} for programs, the kernel and interrupts. */
	private static final int[] BUSY = { 1, 2, 3, 6, 7 };

	private static final double MILLIS_OF_TICK = 10;

	private final List<ProcessHandle> nodes = new ArrayList<>();

	private double ofNodes;

	private double ofMachine;

	private double elapsed;

	private double calls;

	CpuTime(BenchLab lab) throws IOException {
		for (BenchHost host : lab.hosts()) {
			this.nodes.add(ProcessHandle.of(lab.nodeProcess(host).pid()).orElseThrow());
		}
	}

	/** Runs work that returns its calls per second, and returns this rate. */
	double add(Comparison.Sample work) throws IOException {
		this.ofNodes -= nodes();
		this.ofMachine -= machine();
		long start = System.nanoTime();
		double rate = work.measure();
		double millis = (System.nanoTime() - start) / 1e6;
		this.ofMachine += machine();
		this.ofNodes += nodes();
		this.elapsed += millis;
		this.calls += rate * millis / 1e3;
		return rate;
	}

	/** Adds what the nodes do after the work, such as the last batches of changes. */
	void addAftermath(Duration time) throws IOException {
		double before = nodes();
		Wait.pause(time);
		double used = nodes() - before;
		this.ofNodes += used;
		this.ofMachine += used;
	}

	/** Returns the CPU time of all nodes for one call, in milliseconds. */
	double ofNodes() {
		return this.ofNodes / this.calls;
	}

	private double nodes() {
		return this.nodes.stream()
			.mapToDouble((node) -> (double) node.info().totalCpuDuration().orElseThrow().toMillis())
			.sum();
	}

	/** Returns the CPU time of the whole machine, in milliseconds. */
	static double machine() throws IOException {
		String[] columns = Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1);
		return IntStream.of(BUSY).mapToDouble((column) -> Double.parseDouble(columns[column])).sum() * MILLIS_OF_TICK;
	}

	String describe(String way) {
		return String.format(Locale.ROOT,
				"  processor time of a call %s: nodes %.3f ms, the rest %.3f ms; the machine was %.0f %% busy", way,
				this.ofNodes / this.calls, (this.ofMachine - this.ofNodes) / this.calls,
				100 * this.ofMachine / this.elapsed / Runtime.getRuntime().availableProcessors());
	}

}
