package com.deblox.dockermod.features.proxies;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.jspecify.annotations.Nullable;

/**
 * Follows the addresses that one running container would get, and has it repaired when
 * those of a name change. Any container can turn out to run a proxy. Thread-safe.
 */
final class ProxyWatch implements AutoCloseable {

	/** The most names that it remembers after they have stopped resolving. */
	private static final int MOST_GONE = 200;

	private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

	/** The longest time between two looks at a proxy with old addresses. */
	private static final Duration LONGEST_RETRY = Duration.ofSeconds(15);

	/** The longest time for which a container without a proxy gets no further look. */
	private static final Duration LONGEST_REST = Duration.ofMinutes(1);

	private final ProxyRepair repair;

	private final Runnable onChange;

	private final BackgroundTask task = BackgroundTask.of("proxy", this::follow).retryAfter(SHORTEST_PAUSE);

	/** The addresses at the last run. */
	private volatile Map<String, Set<String>> seen;

	/** The last addresses of the names that no longer resolve, the oldest first. */
	private volatile Map<String, Set<String>> gone = Map.of();

	private volatile Map<String, Set<String>> latest;

	private volatile @Nullable Map<String, Set<String>> handled;

	private volatile ProxyState state;

	private Duration pause = Duration.ZERO;

	private Deadline rest = Deadline.in(Duration.ZERO);

	/**
	 * Creates a watch.
	 * @param seen the addresses that the container has got until now
	 */
	ProxyWatch(ProxyState state, Map<String, Set<String>> seen, ProxyRepair repair, Runnable onChange) {
		this.state = state;
		this.seen = seen;
		this.latest = seen;
		this.repair = repair;
		this.onChange = onChange;
		this.task.startIdle();
	}

	ProxyState state() {
		return this.state;
	}

	/** Returns the addresses that the container can still use, also former ones. */
	Stream<String> lookedUp() {
		// in this order, because an address enters gone before it leaves seen
		return Stream.of(this.seen, this.gone, this.state.addresses())
			.flatMap((names) -> names.values().stream())
			.flatMap(Set::stream);
	}

	void update(Map<String, Set<String>> addresses) {
		if (this.handled == null || !addresses.equals(this.latest)) {
			this.latest = addresses;
			this.task.wake();
		}
	}

	/** Whether it has tried once to follow the last update. */
	@SuppressWarnings("ReferenceEquality")
	boolean isSettled() {
		return this.handled == this.latest;
	}

	private void follow() {
		Map<String, Set<String>> now = this.latest;
		try {
			if (!this.state.isStale() && Stream.of(this.seen, this.gone, this.state.addresses())
				.noneMatch((before) -> differs(before, now))) {
				advance(now);
			}
			else if (this.rest.isExpired()) {
				look(now);
			}
			else {
				this.task.postpone(this.rest.remaining());
			}
		}
		finally {
			this.handled = now;
		}
	}

	private static boolean differs(Map<String, Set<String>> before, Map<String, Set<String>> now) {
		return before.entrySet()
			.stream()
			.anyMatch((name) -> !now.getOrDefault(name.getKey(), name.getValue()).equals(name.getValue()));
	}

	private void look(Map<String, Set<String>> now) {
		Map<String, Set<String>> earlier = new HashMap<>(this.gone);
		earlier.putAll(this.seen);
		ProxyState next;
		try {
			next = this.repair.repair(this.state, earlier, now);
		}
		catch (DaemonError ex) {
			// the change stays open, and a daemon that always fails gets few requests
			this.rest = Deadline.in(lengthenPause(LONGEST_REST));
			throw ex;
		}
		advance(now);
		if (next == null) {
			// its start script can still start a proxy
			this.rest = Deadline.in(lengthenPause(LONGEST_REST));
		}
		else if (next.isStale()) {
			this.task.postpone(lengthenPause(LONGEST_RETRY));
		}
		else {
			this.pause = Duration.ZERO;
		}
		this.state = (next != null) ? next : ProxyState.right(this.state.container(), Set.of(), Map.of());
		this.onChange.run();
	}

	private Duration lengthenPause(Duration longest) {
		this.pause = Collections
			.min(List.of(longest, this.pause.isZero() ? SHORTEST_PAUSE : this.pause.multipliedBy(2)));
		return this.pause;
	}

	private void advance(Map<String, Set<String>> now) {
		SequencedMap<String, Set<String>> gone = new LinkedHashMap<>(this.gone);
		gone.keySet().removeIf(now::containsKey);
		this.seen.forEach((name, addresses) -> {
			if (!now.containsKey(name)) {
				gone.put(name, addresses);
			}
		});
		while (gone.size() > MOST_GONE) {
			gone.pollFirstEntry();
		}
		this.gone = gone;
		this.seen = now;
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
	}

}
