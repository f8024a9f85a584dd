package com.deblox.dockermod.features.recovery;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.helpers.DataHost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the records of this host after its return. For one thread. */
final class HostReturn {

	/** The records can arrive before the index and the holds of the other hosts. */
	static final Duration SETTLING = Duration.ofSeconds(5);

	private static final Logger logger = LoggerFactory.getLogger(HostReturn.class);

	private final LostParts parts;

	private final HostInventory inventory;

	private final PartRetirement retirement;

	private final RecordsHome homes;

	private final Holds holds;

	private final IdentityGuard identity;

	private final Clock clock;

	/** When this host has retired each part as it is now. */
	private final Map<LostPart, Instant> retired = new HashMap<>();

	private final Map<String, String> failures = new HashMap<>();

	HostReturn(LostParts parts, HostInventory inventory, PartRetirement retirement, RecordsHome homes, Holds holds,
			IdentityGuard identity, Clock clock) {
		this.parts = parts;
		this.inventory = inventory;
		this.retirement = retirement;
		this.homes = homes;
		this.holds = holds;
		this.identity = identity;
		this.clock = clock;
	}

	void run() {
		List<LostPart> open = this.parts.open().toList();
		this.retired.keySet().retainAll(open);
		if (open.isEmpty() || !this.identity.isServing()) {
			return;
		}
		DataHost self = this.retirement.hosts().self(RequestContext.ofNode());
		List<LostPart> own = open.stream().filter((part) -> self.name().equals(this.parts.hostOf(part))).toList();
		// no project waits for the volumes of another one
		own.stream()
			.filter((part) -> !isRetired(part))
			.forEach((part) -> attempt(part, () -> this.retirement.stop(part)));
		own.forEach((part) -> attempt(part, () -> settle(part, self.name())));
		open.stream().filter((part) -> hasOnlyNewDaemonId(part, self)).forEach((part) -> end(part, self.name()));
	}

	private void attempt(LostPart part, Runnable step) {
		try {
			step.run();
		}
		catch (DaemonError | EngineException ex) {
			String reason = String.valueOf(ex.getMessage());
			if (!reason.equals(this.failures.put(part.key(), reason))) {
				logger.warn("This host cannot retire what was replaced of {}, and tries again: {}",
						part.project().key(), reason);
			}
		}
	}

	/** Deploys go on from then, and a further attempt could meet their containers. */
	private boolean isRetired(LostPart part) {
		return this.retired.containsKey(part) && !this.parts.competes(part);
	}

	private void settle(LostPart found, NodeName self) {
		LostPart part = isRetired(found) ? found : this.retirement.retire(found);
		Instant now = this.clock.instant();
		if (this.holds.isChanging(part.owner(), part.name())) {
			this.retired.put(part, now);
		}
		else if (!this.retired.computeIfAbsent(part, (same) -> now).plus(SETTLING).isAfter(now)
				&& !this.parts.competes(part)) {
			end(part, self);
		}
	}

	/** Waits for the index, which says whether the project is still at home here. */
	private void end(LostPart part, NodeName self) {
		if (find(self).anyMatch(Node::isTracked)) {
			this.homes.afterReturn(part, self).forEach((due) -> this.inventory.catalog().moveHere(due.from()));
			this.parts.observe(part, part.in(LostPart.State.RETURNED));
		}
	}

	private Stream<Node> find(NodeName node) {
		return Stream.ofNullable(this.retirement.hosts().nodes().find(node));
	}

	/**
	 * Whether this host still has the containers, as a clone has after it got an id of
	 * its own. A starting node can know its containers before its daemon's id.
	 */
	private boolean hasOnlyNewDaemonId(LostPart part, DataHost self) {
		return part.node().equals(self.name().value())
				&& find(self.name())
					.anyMatch((node) -> node.engine() != null && !node.engine().id().equals(part.daemon()))
				&& part.containers().stream().noneMatch(LostPart.Container::replaced)
				&& part.containers()
					.stream()
					.anyMatch((one) -> this.inventory.containers().on(self.name(), one.id()) != null
							&& self.client().find(one.id()) != null);
	}

}
