package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sibling cgroups of version 1 that share the CPUs as systemd's units and containers do
 * in {@code system.slice}. Together, they outweigh the rest of the machine.
 */
final class CpuGroups implements AutoCloseable {

	/** What systemd gives a unit or a container by default. */
	static final int DEFAULT_WEIGHT = 100;

	static final int HIGHEST_WEIGHT = 10_000;

	private static final Path ROOT = Path.of("/sys/fs/cgroup/cpu");

	private static final Path PARENT = ROOT.resolve("dockermod-bench");

	private static final String PROCESSES = "cgroup.procs";

	private static final String SHARES = "cpu.shares";

	CpuGroups() throws IOException {
		if (!Files.exists(ROOT.resolve(SHARES))) {
			throw new IOException(
					"This machine has no " + ROOT.resolve(SHARES) + ": use one with cgroups of version 1");
		}
		weigh("", HIGHEST_WEIGHT);
	}

	/** Creates a group unless it exists, and sets its {@code CPUWeight}. */
	void weigh(String group, int weight) throws IOException {
		Files.writeString(Files.createDirectories(PARENT.resolve(group)).resolve(SHARES),
				Integer.toString(weight * 1024 / DEFAULT_WEIGHT));
	}

	void add(String group, int weight, long pid) throws IOException {
		weigh(group, weight);
		Files.writeString(PARENT.resolve(group).resolve(PROCESSES), Long.toString(pid));
	}

	/** Runs a command whose processes are in a group from their start. */
	void run(String group, String command) throws IOException {
		BenchLab.run(List.of("sh", "-ec", "echo $$ >" + PARENT.resolve(group).resolve(PROCESSES) + "; " + command));
	}

	/** Moves the processes to the root, and removes the groups. */
	@Override
	public void close() throws IOException {
		try (Stream<Path> files = Files.list(PARENT)) {
			for (Path group : files.filter(Files::isDirectory).toList()) {
				Wait.until(group + " is removed", () -> remove(group));
			}
		}
		Files.delete(PARENT);
	}

	private static boolean remove(Path group) {
		try {
			for (String pid : Files.readAllLines(group.resolve(PROCESSES))) {
				Files.writeString(ROOT.resolve(PROCESSES), pid);
			}
			Files.delete(group);
			return true;
		}
		catch (IOException ex) {
			// a process has ended or begun meanwhile
			return false;
		}
	}

}
