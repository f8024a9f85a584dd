package com.deblox.dockermod.base.docker;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

import com.deblox.dockermod.base.formats.DockerFormat;

/**
 * Remembers the daemon's events, so that a new subscription continues where the last one
 * ended, without duplicates. The daemon repeats its newest 256 events: if one of them is
 * known, none is missing. For one thread.
 */
final class EventDeduplicator {

	/** More than the daemon remembers. */
	private static final int REMEMBERED = 1024;

	/** Events of the same moment do not arrive in the order of their times. */
	private static final Duration OVERLAP = Duration.ofSeconds(1);

	private final Map<Key, Boolean> known = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<Key, Boolean> eldest) {
			return size() > REMEMBERED;
		}

	};

	private Instant last;

	private boolean subscribedBefore;

	private boolean mayMiss;

	/**
	 * Creates a deduplicator for the events from {@code begin} on.
	 */
	EventDeduplicator(Instant begin) {
		this.last = begin.plus(OVERLAP);
	}

	/** The time from which the daemon should repeat its events. */
	String since() {
		return DockerFormat.unixTime(this.last.minus(OVERLAP));
	}

	void subscribed() {
		this.mayMiss = this.subscribedBefore;
		this.subscribedBefore = true;
	}

	/** Whether the event is no duplicate. */
	boolean isNew(DaemonEvent event) {
		if (this.known.putIfAbsent(new Key(event.time(), event.actorId(), event.action()), true) != null) {
			this.mayMiss = false;
			return false;
		}
		if (event.time().isAfter(this.last)) {
			this.last = event.time();
		}
		return true;
	}

	/** Whether events may be missing before the last new one. */
	boolean takeGap() {
		boolean gap = this.mayMiss;
		this.mayMiss = false;
		return gap;
	}

	private record Key(Instant time, String actorId, String action) {
	}

}
