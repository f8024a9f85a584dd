package com.deblox.dockermod.cluster.membership;

import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports the state of all nodes, as this node sees it, as health and as metrics. Lost
 * nodes do not make this node unhealthy; a conflict over its identity does, and the loss
 * of its address.
 */
final class ClusterHealth implements HealthIndicator, MeterBinder {

	private final HazelcastInstance hazelcast;

	private final Nodes nodes;

	private final IdentityGuard identity;

	private final HostNotices notices;

	ClusterHealth(HazelcastInstance hazelcast, Nodes nodes, IdentityGuard identity, HostNotices notices) {
		this.hazelcast = hazelcast;
		this.nodes = nodes;
		this.identity = identity;
		this.notices = notices;
	}

	@Override
	public Health health() {
		String conflict = this.identity.conflict();
		boolean running = this.hazelcast.getLifecycleService().isRunning();
		boolean isUnavailable = this.notices.has(HostNotice.Kind.ADDRESS_LOST);
		Health.Builder health = (running && conflict == null && !isUnavailable) ? Health.up() : Health.down();
		if (conflict != null) {
			health.withDetail("conflict", conflict);
		}
		if (isUnavailable) {
			health.withDetail("address", "The host no longer has the address at which this node listens");
		}
		return health.withDetail("nodes",
				this.nodes.allKnown().stream().collect(Collectors.toMap((node) -> node.name().value(), Node::state)))
			.build();
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		for (NodeState state : NodeState.values()) {
			Gauge.builder("dockermod.nodes", () -> count((node) -> node.state() == state))
				.description("Nodes that this one knows. `state` is `up`, `engine-down` or `lost`")
				.tag("state", state.name().toLowerCase(Locale.ROOT).replace('_', '-'))
				.register(registry);
		}
		Gauge.builder("dockermod.nodes.stopped", () -> count((node) -> node.isLost() && node.leaving()))
			.description("Lost nodes that somebody has stopped, as for a restart")
			.register(registry);
		Gauge.builder("dockermod.nodes.unregistered", () -> count((node) -> !node.registered()))
			.description("Nodes that were removed with `unregister`")
			.register(registry);
		Gauge.builder("dockermod.nodes.draining", () -> count(Node::draining))
			.description("Nodes that take no new containers")
			.register(registry);
		Gauge.builder("dockermod.identity.conflict", () -> (this.identity.conflict() != null) ? 1 : 0)
			.description("1 if this node does not serve because another one has its name or its daemon, otherwise 0")
			.register(registry);
	}

	private long count(Predicate<Node> condition) {
		return this.nodes.allKnown().stream().filter(condition).count();
	}

}
