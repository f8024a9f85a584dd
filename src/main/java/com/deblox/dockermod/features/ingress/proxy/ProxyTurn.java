package com.deblox.dockermod.features.ingress.proxy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.ingress.store.IngressEntry;

/**
 * Lets one ingress host at a time replace its proxy. A host reports its claim first, and
 * reads those of the others afterwards. Of two, the one with the later name steps back.
 * One thread changes it.
 */
final class ProxyTurn {

	/** The time in which the claims of two hosts cross. */
	private static final Duration CROSSING = Duration.ofSeconds(3);

	/** The time in which a load balancer notices that a proxy is back. */
	private static final Duration HANDOVER = Duration.ofSeconds(15);

	private final String self;

	private final Clock clock;

	private volatile boolean isClaimed;

	private Instant start = Instant.MAX;

	private Instant end = Instant.MIN;

	ProxyTurn(NodeName self, Clock clock) {
		this.self = self.value();
		this.clock = clock;
	}

	boolean isClaimed() {
		return this.isClaimed;
	}

	/**
	 * Asks for the turn, and returns whether this host has it.
	 * @param hosts the reports of the ingress hosts whose nodes are in the cluster
	 */
	boolean ask(List<IngressEntry.Report> hosts) {
		Instant now = this.clock.instant();
		List<String> busy = hosts.stream()
			.filter((host) -> Boolean.TRUE.equals(host.replacing())
					|| (!host.node().equals(this.self) && !host.serving() && host.proxyProblem() == null))
			.map(IngressEntry.Report::node)
			.toList();
		boolean hadClaim = this.isClaimed;
		this.isClaimed = now.isBefore(this.end) || busy.stream()
			.allMatch((host) -> host.equals(this.self) || (hadClaim && host.compareTo(this.self) > 0));
		if (!hadClaim || !busy.equals(List.of(this.self))) {
			this.start = now.plus(CROSSING);
		}
		return !now.isBefore(this.start) || hosts.stream().allMatch((host) -> host.node().equals(this.self));
	}

	/** Keeps the turn for a while, because the proxy has just started. */
	void started() {
		this.end = this.clock.instant().plus(HANDOVER);
	}

	/** Gives the turn up, unless the proxy has just started. */
	void release() {
		if (!this.clock.instant().isBefore(this.end)) {
			this.isClaimed = false;
		}
	}

}
