package com.deblox.dockermod.cluster.peer;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * Limits and counts this node's calls to one executor of each peer. Thread-safe.
 */
final class PeerCallLimit {

	private static final Duration MAX_WAIT = Duration.ofSeconds(1);

	/** A little more than a user may have at one daemon. */
	private static final int SHARE = 40;

	private final PeerExecutor executor;

	private final Map<NodeName, PermitPool> permits = new ConcurrentHashMap<>();

	private final LongAdder calls = new LongAdder();

	private final LongAdder refused = new LongAdder();

	private final AtomicInteger active = new AtomicInteger();

	private final AtomicInteger waiting = new AtomicInteger();

	PeerCallLimit(PeerExecutor executor) {
		this.executor = executor;
	}

	/**
	 * Waits for a permit, which the caller closes once.
	 * @throws EngineException if none is free in time
	 */
	PermitPool.Permit acquire(NodeName node, EngineRequest request) {
		PermitPool.Permit permit;
		this.waiting.incrementAndGet();
		try {
			permit = permits(node).acquire(request.caller(), request.deadline().remaining(MAX_WAIT));
		}
		catch (EngineException ex) {
			this.refused.increment();
			throw ex;
		}
		finally {
			this.waiting.decrementAndGet();
		}
		this.calls.increment();
		this.active.incrementAndGet();
		return () -> {
			this.active.decrementAndGet();
			permit.close();
		};
	}

	private PermitPool permits(NodeName node) {
		return this.permits.computeIfAbsent(node, (name) -> new PermitPool(name,
				"Too many requests are waiting for " + name, this.executor.callsPerNode(), SHARE));
	}

	void bindTo(MeterRegistry registry) {
		FunctionCounter.builder("dockermod.peer.calls", this.calls, LongAdder::sum)
			.description("Requests that this node sent to other nodes, without streams")
			.tag("lane", this.executor.label())
			.register(registry);
		FunctionCounter.builder("dockermod.peer.calls.refused", this.refused, LongAdder::sum)
			.description("Requests to other nodes that were refused because their turn did not come in time")
			.tag("lane", this.executor.label())
			.register(registry);
		Gauge.builder("dockermod.peer.calls.active", this.active, AtomicInteger::get)
			.description("Requests of this node in progress at other nodes. `lane` is `quick`, `patient` (the Docker "
					+ "Engine API, whose clients wait for a slow daemon) or `long` (pulls and waits)")
			.tag("lane", this.executor.label())
			.register(registry);
		Gauge.builder("dockermod.peer.calls.waiting", this.waiting, AtomicInteger::get)
			.description("Requests of this node that wait for their turn at another node")
			.tag("lane", this.executor.label())
			.register(registry);
	}

}
