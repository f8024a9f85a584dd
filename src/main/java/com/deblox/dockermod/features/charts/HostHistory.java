package com.deblox.dockermod.features.charts;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.cluster.membership.DiskSpace;
import com.deblox.dockermod.features.stats.HostLoad;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The last hour of this host and its containers, in at most 5 MB. Thread-safe.
 */
final class HostHistory {

	/** Each container takes 3 kB. */
	static final int MOST_CONTAINERS = 1200;

	static final int MOST_MARKS = 1000;

	/** A container that restarts again and again displaces only its own marks. */
	static final int MOST_MARKS_OF_ONE = 30;

	/** An answer has this many containers of each ranking. */
	static final int TOP = 15;

	private final Series cpu = new Series();

	private final Series memory = new Series();

	private final Series disk = new Series();

	private final Map<String, Track> tracks = new HashMap<>();

	private final Deque<Mark> marks = new ArrayDeque<>();

	private long memoryTotal;

	private long diskTotal;

	private int unmeasured;

	synchronized void putHost(long first, long last, HostLoad.@Nullable Load load, @Nullable DiskSpace disk) {
		if (load != null) {
			this.cpu.put(first, last, load.cpu());
			this.memory.put(first, last, (double) load.memory());
			this.memoryTotal = load.memoryTotal();
		}
		if (disk != null) {
			this.disk.put(first, last, (double) disk.used());
			this.diskTotal = disk.total();
		}
	}

	/**
	 * Forgets what is older than an hour, and makes room for the running containers. The
	 * stopped ones that used the least memory go first.
	 */
	synchronized void prepare(long step, Set<String> running) {
		this.tracks.values().removeIf((track) -> step - track.newest >= Series.STEPS);
		long lacking = running.stream().filter((id) -> !this.tracks.containsKey(id)).count();
		long excess = this.tracks.size() + lacking - MOST_CONTAINERS;
		if (excess > 0) {
			List<Track> stopped = this.tracks.values()
				.stream()
				.filter((track) -> !running.contains(track.subject.id()))
				.toList();
			ranked(stopped, (track) -> -track.memory.peak(step)).limit(excess)
				.forEach((track) -> this.tracks.remove(track.subject.id()));
		}
		this.unmeasured = Math.max(0, running.size() - MOST_CONTAINERS);
	}

	/**
	 * Records a container for the steps from {@code first} to {@code last}.
	 * @param cpu in percent of one CPU, or NaN if it is not known yet
	 */
	synchronized void put(Tracked subject, long first, long last, double cpu, long memory) {
		Track track = this.tracks.get(subject.id());
		if (track == null) {
			if (this.tracks.size() >= MOST_CONTAINERS) {
				return;
			}
			track = new Track(subject);
			this.tracks.put(subject.id(), track);
		}
		track.subject = subject;
		track.newest = last;
		track.cpu.put(first, last, cpu);
		track.memory.put(first, last, (double) memory);
	}

	synchronized void add(Mark mark) {
		List<Mark> own = this.marks.stream().filter((one) -> one.subject().id().equals(mark.subject().id())).toList();
		if (own.size() >= MOST_MARKS_OF_ONE) {
			this.marks.remove(own.getFirst());
		}
		else if (this.marks.size() >= MOST_MARKS) {
			this.marks.removeFirst();
		}
		this.marks.add(mark);
	}

	/**
	 * Describes the hour that ends with a step. A viewer may not read the stats of
	 * containers, and gets only their marks.
	 * @param container the id or the name of the wanted containers, or {@code null}
	 */
	synchronized ObjectNode describe(long last, Caller caller, @Nullable String container) {
		Instant start = Instant.ofEpochSecond((last - Series.STEPS + 1) * Series.STEP_SECONDS);
		ObjectNode out = JsonNodeFactory.instance.objectNode()
			.put("start", start.toString())
			.put("step", Series.STEP_SECONDS);
		if (container == null) {
			ObjectNode host = out.putObject("host")
				.put("memoryTotal", this.memoryTotal)
				.put("diskTotal", this.diskTotal);
			this.cpu.writeTo(host.putArray("cpu"), last, false);
			this.memory.writeTo(host.putArray("memory"), last, true);
			this.disk.writeTo(host.putArray("disk"), last, true);
		}
		List<Track> visible = this.tracks.values()
			.stream()
			.filter((track) -> caller.role() != Caller.Role.VIEWER && track.subject.isVisibleTo(caller)
					&& track.subject.is(container))
			.toList();
		ArrayNode containers = out.putArray("containers");
		Stream.of(ranked(visible, (track) -> track.memory.peak(last)),
				ranked(visible, (track) -> track.memory.range(last)), ranked(visible, (track) -> track.cpu.peak(last)))
			.flatMap((ranking) -> ranking.limit(TOP))
			.distinct()
			.forEach((track) -> track.writeTo(containers.addObject(), last));
		out.put("omitted", visible.size() - containers.size());
		if (caller.isAdmin() && this.unmeasured > 0) {
			out.put("unmeasured", this.unmeasured);
		}
		ArrayNode marks = out.putArray("marks");
		this.marks.stream()
			.filter((mark) -> !mark.time().isBefore(start) && mark.subject().isVisibleTo(caller)
					&& mark.subject().is(container))
			.forEach((mark) -> mark.writeTo(marks.addObject()));
		return out;
	}

	/** Sorts by a figure, the highest first, and computes each figure once. */
	private static Stream<Track> ranked(List<Track> tracks, ToDoubleFunction<Track> figure) {
		return tracks.stream()
			.map((track) -> Map.entry(track, figure.applyAsDouble(track)))
			.sorted(Map.Entry.<Track, Double>comparingByValue().reversed())
			.map(Map.Entry::getKey);
	}

	/** The last hour of one container. */
	private static final class Track {

		private final Series cpu = new Series();

		private final Series memory = new Series();

		private Tracked subject;

		private long newest;

		Track(Tracked subject) {
			this.subject = subject;
		}

		void writeTo(ObjectNode out, long last) {
			this.subject.writeTo(out);
			this.cpu.writeTo(out.putArray("cpu"), last, false);
			this.memory.writeTo(out.putArray("memory"), last, true);
		}

	}

}
