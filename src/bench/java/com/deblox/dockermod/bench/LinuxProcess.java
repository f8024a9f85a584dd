package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A process, as {@code /proc} describes it.
 *
 * @param pid the id of the process
 */
record LinuxProcess(long pid) {

	private static final int USER_TIME_AFTER_NAME = 11;

	private static final int SYSTEM_TIME_AFTER_NAME = 12;

	private static final int USER_TIME_OF_CHILDREN_AFTER_NAME = 13;

	private static final int SYSTEM_TIME_OF_CHILDREN_AFTER_NAME = 14;

	private static final int START_TIME_AFTER_NAME = 19;

	private static final int RECEIVED_BYTES = 1;

	private static final int SENT_BYTES = 9;

	/** The clock ticks per second in {@code /proc}, the same on every Linux. */
	private static final double TICKS = 100;

	/** Seconds since the start of the process. */
	double age() throws IOException {
		String[] uptime = Files.readString(Path.of("/proc/uptime")).split(" ", -1);
		return Double.parseDouble(uptime[0]) - seconds(START_TIME_AFTER_NAME);
	}

	/** The CPU time of all threads since the start of the process. */
	double cpuSeconds() throws IOException {
		return seconds(USER_TIME_AFTER_NAME) + seconds(SYSTEM_TIME_AFTER_NAME);
	}

	/** The CPU time of the programs that it has run, and that have ended. */
	double cpuSecondsOfChildren() throws IOException {
		return seconds(USER_TIME_OF_CHILDREN_AFTER_NAME) + seconds(SYSTEM_TIME_OF_CHILDREN_AFTER_NAME);
	}

	/** The bytes that a link in its network namespace has received and sent. */
	long bytesOf(String link) throws IOException {
		for (String line : read("net/dev").lines().toList()) {
			String[] fields = line.strip().split("[: ]+", -1);
			if (fields[0].equals(link)) {
				return Long.parseLong(fields[RECEIVED_BYTES]) + Long.parseLong(fields[SENT_BYTES]);
			}
		}
		throw new IOException("Process " + this.pid + " has no link " + link);
	}

	private double seconds(int field) throws IOException {
		String stat = read("stat");
		// the name in parentheses may contain spaces
		String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
		return Long.parseLong(fields[field]) / TICKS;
	}

	/** The resident set in MB. */
	double residentMegabytes() throws IOException {
		return megabytes("VmRSS:");
	}

	/** The part of the resident set that no file backs, in MB. */
	double anonymousMegabytes() throws IOException {
		return megabytes("RssAnon:");
	}

	/** The largest resident set since {@link #resetPeak}, in MB. */
	double peakMegabytes() throws IOException {
		return megabytes("VmHWM:");
	}

	void resetPeak() throws IOException {
		Files.writeString(Path.of("/proc", Long.toString(this.pid), "clear_refs"), "5");
	}

	private double megabytes(String label) throws IOException {
		for (String line : read("status").lines().toList()) {
			if (line.startsWith(label)) {
				return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
			}
		}
		throw new IOException("Process " + this.pid + " has ended");
	}

	long openFiles() throws IOException {
		try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(this.pid), "fd"))) {
			return files.count();
		}
	}

	void requireAotCache() throws IOException {
		if (!read("maps").contains(".aot\n")) {
			throw new IOException("Process " + this.pid + " has no AOT cache: script/cluster says why");
		}
	}

	private String read(String file) throws IOException {
		return Files.readString(Path.of("/proc", Long.toString(this.pid), file));
	}

}
