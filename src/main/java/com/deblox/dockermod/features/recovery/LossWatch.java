package com.deblox.dockermod.features.recovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectId;

/**
 * Records what a lost host had when the cluster forgets it, and then what replaces that.
 * Thread-safe.
 */
final class LossWatch implements AutoCloseable {

	private static final Duration INTERVAL = Duration.ofSeconds(5);

	private final Nodes nodes;

	private final HostInventory inventory;

	private final LostParts parts;

	private final Holds holds;

	private final HostReturn own;

	/**
	 * What each lost host has. It is too late to ask the index when that host is gone.
	 */
	private final Map<NodeName, List<LostPart>> ofLost = new ConcurrentHashMap<>();

	private final BackgroundTask task = BackgroundTask.untilFinished("losses", INTERVAL, this::run);

	LossWatch(Nodes nodes, HostInventory inventory, LostParts parts, Holds holds, HostReturn own) {
		this.nodes = nodes;
		this.inventory = inventory;
		this.parts = parts;
		this.holds = holds;
		this.own = own;
	}

	void start() {
		this.nodes.addListener(this.task::wake);
		this.parts.addListener(this.task::wake);
		this.inventory.containers().addListener(() -> {
			if (this.parts.open().findAny().isPresent()) {
				this.task.wakeAfter(INTERVAL);
			}
		});
		this.task.start();
	}

	List<LostPart> partsOf(NodeName lost) {
		return this.ofLost.getOrDefault(lost, List.of());
	}

	void recordIfLost(String name) {
		Node host = this.nodes.get(name);
		if (host.isLost()) {
			List<LostPart> found = this.inventory.of(host);
			found.forEach(this.parts::add);
			if (found.isEmpty() && host.engine() != null
					&& this.parts.open().noneMatch((part) -> host.name().equals(this.parts.hostOf(part)))) {
				// it can still make backups of the cluster, which only a recorded loss
				// fences
				this.parts
					.add(new LostPart(host.name().value(), host.engine().id(), "", "", host.since().toEpochMilli(),
							false, List.of(), List.of(), List.of(), List.of(), LostPart.State.AWAITED, List.of(), 0));
			}
		}
	}

	/** Returns whether it can rest until a node, a part or a container changes. */
	boolean run() {
		for (Node host : this.nodes.allKnown().stream().filter(Node::isLost).toList()) {
			List<LostPart> found = this.inventory.of(host);
			// a new installation empties its part of the index while it starts
			if (this.nodes.isLost(host.name()) && !this.nodes.hasJoined(host.name())
					&& partsOf(host.name()).stream().allMatch((part) -> this.parts.hostOf(part) != null)) {
				this.ofLost.put(host.name(), found);
			}
		}
		Map.copyOf(this.ofLost).forEach(this::recordIfGone);
		this.parts.open()
			.filter((part) -> !this.holds.isChanging(part.owner(), part.name()))
			.toList()
			.forEach((part) -> this.parts.observe(part, withReplacements(part)));
		this.own.run();
		return this.ofLost.isEmpty() && this.parts.open().noneMatch(this::isUnsettled);
	}

	/** Whether its host is back, or it waits for a hold to end or for jobs to move. */
	private boolean isUnsettled(LostPart part) {
		NodeName host = new NodeName(part.node());
		return this.parts.hostOf(part) != null
				|| part.containers().stream().anyMatch((one) -> this.inventory.containers().on(host, one.id()) != null)
				|| this.holds.isChanging(part.owner(), part.name())
				|| (part.state() != LostPart.State.REPLACED && part.containers().isEmpty()
						&& !this.inventory.directory().get(ProjectId.at(part.project(), host)).jobs().isEmpty());
	}

	/**
	 * Covers a node that was forgotten without a record, and a new installation under the
	 * old name and address.
	 */
	private void recordIfGone(NodeName name, List<LostPart> had) {
		Node now = this.nodes.find(name);
		if ((now != null) ? (now.isLost() || now.engine() == null) : !this.nodes.isForgotten(name)) {
			return;
		}
		for (LostPart part : had) {
			boolean isRecorded = this.parts.all()
				.anyMatch((one) -> one.key().equals(part.key())
						&& (one.state() != LostPart.State.RETURNED || one.lost() == part.lost()));
			// this node can have been cut off while the data moved away
			boolean hasMoved = part.data()
				.stream()
				.flatMap((data) -> this.inventory.resources().nodes(ResourceEntry.Kind.VOLUME, data.source()).stream())
				.anyMatch((holder) -> !holder.equals(name) && !part.otherHomes().contains(holder.value()));
			if (this.parts.hostOf(part) == null && !isRecorded && !hasMoved) {
				this.parts.add(part);
			}
		}
		this.ofLost.remove(name);
	}

	private LostPart withReplacements(LostPart part) {
		LostPart next = part.replacing((one) -> this.parts.hasReplacement(part, one));
		boolean hasGoneOn = next.containers().isEmpty() ? hasJobsElsewhere(part)
				: next.containers().stream().allMatch(LostPart.Container::replaced);
		return (hasGoneOn && !part.name().isEmpty()) ? next.in(LostPart.State.REPLACED) : next;
	}

	private boolean hasJobsElsewhere(LostPart part) {
		return part.home() && part.missing().isEmpty()
				&& this.inventory.directory()
					.find(part.project())
					.stream()
					.anyMatch((entry) -> !entry.jobs().isEmpty() && !entry.id().node().equals(part.node())
							&& !entry.id().home().equals(this.parts.hostOf(part))
							&& !part.otherHomes().contains(entry.id().node()));
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
	}

}
