package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.ExecutorConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a request wait until all nodes see what this node wrote into a shared map. The
 * client's next request can then go to any node. Without the barrier, the events of
 * Hazelcast update the copies a few milliseconds later, or more on a busy host.
 * Thread-safe.
 */
public final class WriteBarrier {

	private static final String EXECUTOR = "dockermod.barrier";

	/** A node that hangs delays a request no longer than this. */
	public static final Duration PATIENCE = Duration.ofSeconds(2);

	/** Bounds the memory. All nodes have seen the older changes long ago. */
	private static final int MOST_KEYS = 1_000;

	private static final Logger logger = LoggerFactory.getLogger(WriteBarrier.class);

	private final HazelcastInstance hazelcast;

	private final String map;

	/**
	 * The changed keys. Each change stores a new object, so that a later change of a key
	 * can be told apart.
	 */
	private final Map<String, Object> unseen = new ConcurrentHashMap<>();

	/**
	 * Creates the barrier, and registers the handler that the barriers of other nodes
	 * call for the same map.
	 */
	public WriteBarrier(HazelcastInstance hazelcast, TaskHandlers handlers, MirroredMap<?> map) {
		this.hazelcast = hazelcast;
		this.map = map.shared().getName();
		handlers.register(Reader.class, this.map, map::reload);
	}

	static ExecutorConfig executor() {
		return new ExecutorConfig(EXECUTOR, 8).setQueueCapacity(10_000).setStatisticsEnabled(false);
	}

	/** Notes changes that this node wrote. Does not block. */
	public void written(Collection<String> keys) {
		if (this.unseen.size() > MOST_KEYS) {
			this.unseen.clear();
		}
		keys.forEach((key) -> this.unseen.put(key, new Object()));
	}

	/**
	 * Waits until all nodes see the changes, also those of other requests. Returns after
	 * two seconds even if a node does not answer.
	 */
	public void await() {
		long end = System.nanoTime() + PATIENCE.toNanos();
		Map<String, Object> changes = Map.copyOf(this.unseen);
		if (changes.isEmpty()) {
			return;
		}
		try {
			List<Member> others = Members.of(this.hazelcast).peers();
			this.hazelcast.getExecutorService(EXECUTOR)
				.submitToMembers(new MirrorUpdate(this.map, changes.keySet()), others)
				.forEach((member, reply) -> await(member, reply, end));
		}
		catch (RejectedExecutionException | HazelcastException | HazelcastInstanceNotActiveException ex) {
			logger.debug("The other nodes see a change later: {}", ex.toString());
		}
		changes.forEach(this.unseen::remove);
	}

	private static void await(Member member, Future<Boolean> reply, long end) {
		try {
			reply.get(Math.max(end - System.nanoTime(), 0), TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException | ExecutionException ex) {
			// the member hangs, or has just left
			logger.debug("{} sees a change later: {}", member, ex.toString());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Updates the copy of a map for the barrier of another node.
	 */
	@FunctionalInterface
	interface Reader {

		/** Reads some entries of the shared map again. May block. */
		void read(Set<String> keys);

	}

}
