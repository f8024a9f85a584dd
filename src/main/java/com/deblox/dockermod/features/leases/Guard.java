package com.deblox.dockermod.features.leases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.storage.DurableFile;
import org.jspecify.annotations.Nullable;

/**
 * The guard of this host, a root service that kills the guarded containers when the lease
 * expires. The node and the guard talk through two files, whose times are hundredths of a
 * second of {@code /proc/uptime}. Tests replace the files.
 */
public class Guard {

	/** The guard writes its status each second. */
	private static final Duration SILENCE = Duration.ofSeconds(5);

	private static final Pattern STATUS = Pattern
		.compile("(\\d{1,15}) (open|closing|closed) (\\S+) (/[!-~]*) (/[!-~]*)\\s*");

	private static final Pattern LEASE = Pattern.compile("([0-9a-f]{16}) (\\d{1,15}) (open|closed)");

	private static final Pattern HELD = Pattern.compile("\\S+( \\S+){1,9}");

	private static final String OPEN = "open";

	private final Path folder;

	private final HostClock clock;

	Guard(Path folder, HostClock clock) {
		this.folder = folder;
		this.clock = clock;
	}

	Path folder() {
		return this.folder;
	}

	HostClock clock() {
		return this.clock;
	}

	/** Returns {@code null} if no guard runs. */
	@Nullable Status status() {
		Matcher line = STATUS.matcher(read(this.folder.resolve("status")).stream().findFirst().orElse(""));
		if (!line.matches()
				|| Math.abs(this.clock.now() - Long.parseLong(line.group(1)) * HostClock.TICK) > SILENCE.toMillis()) {
			return null;
		}
		return new Status(line.group(2).equals(OPEN), line.group(2).equals("closed"), line.group(3),
				Path.of(line.group(4)), line.group(5));
	}

	/** Whether a guard runs, and has killed all guarded containers. */
	boolean isClosed() {
		Status status = status();
		return status != null && status.isClosed();
	}

	/**
	 * Returns the permit that the previous process of this node wrote, if there is one.
	 */
	@Nullable Permit readPermit() {
		List<String> lines = read(permitFile());
		Matcher first = LEASE.matcher(lines.isEmpty() ? "" : lines.getFirst());
		if (!first.matches() || !lines.stream().skip(1).allMatch(HELD.asMatchPredicate())) {
			return null;
		}
		Map<String, List<String>> held = lines.stream()
			.skip(1)
			.map((line) -> List.of(line.split(" ", -1)))
			.collect(Collectors.toMap(List::getFirst, (words) -> words.subList(1, words.size()), (one, other) -> one));
		long until = Long.parseLong(first.group(2)) * HostClock.TICK;
		// a later expiry comes from an earlier boot
		boolean isPossible = until <= this.clock.now() + LeaseProperties.PLANNED.toMillis();
		return new Permit(first.group(1), isPossible ? until : 0, first.group(3).equals(OPEN), held);
	}

	/** The guard reads the first line. The others are for the next process. */
	void write(Permit permit) throws IOException {
		List<String> lines = new ArrayList<>();
		lines.add(permit.term() + " " + permit.until() / HostClock.TICK + " " + (permit.isOpen() ? OPEN : "closed"));
		permit.held().forEach((lineage, witnesses) -> lines.add(lineage + " " + String.join(" ", witnesses)));
		new DurableFile(permitFile()).write(lines);
	}

	private Path permitFile() {
		return this.folder.resolve("node/lease");
	}

	private static List<String> read(Path file) {
		try {
			return Files.readAllLines(file);
		}
		catch (IOException ex) {
			return List.of();
		}
	}

	/**
	 * The state of the guard.
	 *
	 * @param isOpen whether guarded containers can run
	 * @param isClosed whether none runs, and none can start
	 * @param term the term that is open, or the last one that was
	 * @param folder the folder of the cgroup of these containers
	 * @param group the path of this group below the root of all cgroups
	 */
	public record Status(boolean isOpen, boolean isClosed, String term, Path folder, String group) {
	}

	/**
	 * The state of a term that outlives the node's process.
	 *
	 * @param term its id
	 * @param until its expiry
	 * @param isOpen whether the guarded containers may run
	 * @param held the witnesses of the containers that this host may run, by lineage
	 */
	record Permit(String term, long until, boolean isOpen, Map<String, List<String>> held) {
	}

}
