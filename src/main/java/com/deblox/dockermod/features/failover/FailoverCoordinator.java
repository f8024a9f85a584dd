package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.shutdown.ShutdownParticipant;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.features.leases.LeaseAcquirer;

/**
 * Runs a {@link NodeFailover} for each lost node whose containers should run, while this
 * node is the first serving member. If two nodes coordinate for a moment and both create
 * a copy, the newer one stays.
 */
final class FailoverCoordinator implements ShutdownParticipant, AutoCloseable {

	private final IdentityGuard identity;

	private final HostNotices notices;

	private final Rescheduler rescheduler;

	private final HostProbes probes;

	private final LeaseAcquirer acquirer;

	private final ContainerIndex index;

	private final Map<NodeName, NodeFailover> failovers = new ConcurrentHashMap<>();

	private final BackgroundTask task = BackgroundTask.of("failover-coordinator", this::run)
		.retryAfter(Duration.ofSeconds(1));

	private boolean isStopping;

	FailoverCoordinator(IdentityGuard identity, HostNotices notices, Rescheduler rescheduler, HostProbes probes,
			LeaseAcquirer acquirer, ContainerIndex index) {
		this.identity = identity;
		this.notices = notices;
		this.rescheduler = rescheduler;
		this.probes = probes;
		this.acquirer = acquirer;
		this.index = index;
	}

	void start() {
		CopyRecords copies = this.rescheduler.copies();
		copies.addListener((key, before, now) -> this.task.wake());
		this.probes.nodes().addListener(() -> {
			if (!copies.all().isEmpty()) {
				this.task.wake();
			}
		});
		this.task.start();
	}

	private synchronized void run() {
		CopyRecords copies = this.rescheduler.copies();
		Nodes nodes = this.probes.nodes();
		Set<NodeName> lost = new HashSet<>();
		if (!this.isStopping && this.identity.isConfirmed() && this.notices.members().isFirstServing()) {
			for (CopyRecord copy : copies.all()) {
				if (copy.isEnded() || copy.host().equals(nodes.self()) || nodes.member(copy.host()) != null) {
					continue;
				}
				if (!copies.isCurrent(copy)) {
					this.index.remove(copy.host(), copy.id());
				}
				else if (copy.runs()) {
					lost.add(copy.host());
				}
			}
		}
		this.failovers.forEach((node, nodeFailover) -> {
			if (!lost.contains(node) && this.failovers.remove(node, nodeFailover)) {
				nodeFailover.close();
			}
		});
		lost.forEach((node) -> this.failovers.computeIfAbsent(node,
				(name) -> new NodeFailover(name, this.rescheduler, this.probes, this.acquirer, this::hearsOtherSide)
					.start()));
	}

	private boolean hearsOtherSide() {
		return this.failovers.values().stream().anyMatch(NodeFailover::isHeard);
	}

	@Override
	public synchronized void refuseRequests() {
		this.isStopping = true;
		this.failovers.values().forEach(NodeFailover::close);
	}

	@Override
	public void close() {
		refuseRequests();
		this.task.close();
	}

}
