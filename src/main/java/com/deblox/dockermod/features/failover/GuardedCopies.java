package com.deblox.dockermod.features.failover;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.features.leases.Lease;
import com.deblox.dockermod.features.leases.LeaseAcquirer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Acquires the right to run containers with the policy {@code on-node-failure} on this
 * host. The guard lets all of them run or none, so the host claims all its containers at
 * the start of each lease term. Thread-safe.
 */
final class GuardedCopies {

	private static final Logger logger = LoggerFactory.getLogger(GuardedCopies.class);

	private static final Duration PATIENCE = Duration.ofSeconds(2);

	/** The name of the lock that is held while a term is opened. */
	private static final String OPENING = "";

	private static final Duration OPENING_TIME = Duration.ofSeconds(15);

	private static final String PARENT = "CgroupParent";

	private final Lease lease;

	private final LeaseAcquirer acquirer;

	private final LocalCopies local;

	private final LineageLocks locks;

	GuardedCopies(Lease lease, LeaseAcquirer acquirer, LocalCopies local, LineageLocks locks) {
		this.lease = lease;
		this.acquirer = acquirer;
		this.local = local;
		this.locks = locks;
	}

	Lease lease() {
		return this.lease;
	}

	/** Whether a container may run now. */
	boolean mayRun(FailoverLabel label) {
		return !label.needsLease() || (this.lease.openTerm() != null && this.lease.holds(label.lineage()));
	}

	/**
	 * Acquires a container for this host, unless it needs no lease. The caller holds its
	 * lock.
	 * @param isNew whether no other host can have it
	 * @throws EngineException if it may not run here now
	 */
	void acquire(FailoverLabel label, boolean isNew) {
		if (!label.needsLease()) {
			return;
		}
		String term = this.lease.begin();
		if (isNew) {
			this.acquirer.take(term, label.lineage(), label.witnesses());
		}
		else if (!this.lease.holds(label.lineage())) {
			String holder = this.acquirer.claim(term, Set.of(label.lineage()), label.witnesses()).get(label.lineage());
			if (holder != null) {
				throw new EngineException(ErrorCode.CONFLICT, this.local.self(),
						"The container is on " + holder + " now, and must never run twice: use that copy");
			}
		}
		open(term);
	}

	/**
	 * Acquires the next copy of a container. If a forced failover has changed the
	 * witnesses, it first asks the old ones, because only they know whether the old host
	 * still has a lease.
	 */
	void takeOver(CopyRecord old, FailoverLabel next) {
		boolean hasOtherWitnesses = !next.witnesses().equals(old.label().witnesses());
		if (hasOtherWitnesses) {
			if (!old.host().equals(this.local.self()) && hasLease(old)) {
				throw new EngineException(ErrorCode.CONFLICT, old.host(),
						old.node() + " still has a lease, so it may run " + old.name() + ": switch it off, and wait");
			}
			this.local.vacate(old.lineage());
		}
		acquire(next, hasOtherWitnesses);
	}

	private boolean hasLease(CopyRecord copy) {
		try {
			return this.acquirer.holders(copy.label().witnesses()).containsKey(copy.node());
		}
		catch (EngineException ex) {
			// no host can hold a lease while most witnesses do not answer
			return false;
		}
	}

	/**
	 * Claims or removes the other guarded containers of this host, and then tells the
	 * guard to let containers run.
	 */
	private void open(String term) {
		if (term.equals(this.lease.openTerm())) {
			this.lease.open(term);
			return;
		}
		try (LineageLocks.Lock _ = this.locks.lock(OPENING, OPENING_TIME)) {
			Map<List<String>, Set<String>> lineages = new HashMap<>();
			for (FailoverLabel label : guarded()) {
				CopyRecord current = this.local.copies().current(label.lineage());
				if (this.lease.holds(label.lineage())) {
					continue;
				}
				if (current != null && current.label().generation() > label.generation()
						&& !current.host().equals(this.local.self())) {
					// do not claim it: the claim could succeed while the host with the
					// newer copy is between two terms
					giveUp(label.lineage(), current.node());
				}
				else {
					lineages.computeIfAbsent(label.witnesses(), (witnesses) -> new HashSet<>()).add(label.lineage());
				}
			}
			lineages.forEach((witnesses, some) -> this.acquirer.claim(term, some, witnesses).forEach(this::giveUp));
			this.lease.open(term);
		}
	}

	private List<FailoverLabel> guarded() {
		return this.local.list()
			.stream()
			.map(this.local::labelOf)
			.filter(Objects::nonNull)
			.filter(FailoverLabel::needsLease)
			.toList();
	}

	private void giveUp(String lineage, String holder) {
		try (LineageLocks.Lock _ = this.locks.lock(lineage, PATIENCE)) {
			logger.info("This host removes its copy of the container {}, because {} has a newer one", lineage, holder);
			this.local.vacate(lineage);
		}
	}

	/**
	 * Puts a new {@code on-node-failure} container into the cgroup of this host's guard.
	 */
	void confine(ObjectNode spec) {
		ObjectNode hostConfig = spec.withObjectProperty("HostConfig");
		String asked = hostConfig.path(PARENT).asString("");
		// accept the guard's own group, because a client may have copied the settings of
		// a guarded container
		if (!asked.isEmpty() && !asked.contains("guarded")) {
			throw PortabilityCheck.refusal("the guard could not stop it in another control group",
					"leave out --cgroup-parent");
		}
		String group = this.lease.requireGuard().group();
		boolean isSystemd = this.local.client().daemonSettings().path("CgroupDriver").asString("").equals("systemd");
		hostConfig.put(PARENT, isSystemd ? group.substring(group.lastIndexOf('/') + 1) : group);
	}

	/**
	 * Kills a started container that the guard does not see, as that of a rootless or
	 * remote daemon.
	 */
	void verify(LocalCopies.Local container) {
		if (!container.label().needsLease() || isConfined(container.id())) {
			return;
		}
		if (this.local.client().inspect(container.id()).status().equals("running") && !isConfined(container.id())) {
			kill(container);
			throw PortabilityCheck.refusal(
					"the guard of " + this.local.self() + " does not find it in " + this.lease.requireGuard().folder(),
					"run Docker as root, on the host of the node");
		}
	}

	private boolean isConfined(String id) {
		Path folder = this.lease.requireGuard().folder();
		return Files.exists(folder.resolve(id)) || Files.exists(folder.resolve("docker-" + id + ".scope"));
	}

	/** Kills a container through Docker, in case the guard has failed to do so. */
	void kill(LocalCopies.Local container) {
		this.local.client().executeIfFound("POST", DockerPath.of("containers", container.id(), "stop").with("t", 0));
	}

}
