package com.deblox.dockermod.features.failover;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.events.Relocation;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.provisioning.VolumeSupply;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.recreation.CopiedFiles;
import com.deblox.dockermod.core.recreation.CreateRecord;
import com.deblox.dockermod.core.recreation.SpecDiff;
import com.deblox.dockermod.core.routing.PlaceClaims;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates and starts the next copy of a container on this host. Its record is written
 * last, so the old copy stays current if a step fails. The {@link CopyReconciler} starts
 * a copy that waits for its {@link StartConditions}.
 *
 * @param claims tells the nodes the home of a project
 */
record Takeover(LocalCopies local, GuardedCopies guarded, WitnessSelector witnesses, FailoverImages images,
		NetworkSupply networks, ContainerIndex index, PlaceClaims claims) {

	private static final Logger logger = LoggerFactory.getLogger(Takeover.class);

	/**
	 * Takes over a container. The caller holds its lock.
	 * @param old its current copy
	 */
	Result takeOver(CopyRecord old, Rescheduler.Order order) {
		check(old);
		PortableSpec portable = PortableSpec.of(old);
		CreateRecord record = portable.toRecord();
		ObjectNode spec = record.spec().put("Image", this.images.bring(old, this.local.self()));
		provide(portable);
		FailoverLabel label = next(old, spec, order, order.reason());
		label.write(spec);
		writeHome(old, spec.withObjectProperty("Labels"));
		if (label.needsLease()) {
			this.guarded.confine(spec);
		}
		this.guarded.takeOver(old, label);
		this.local.vacate(old.lineage());
		ContainerBuilder builder = new ContainerBuilder(this.local.client());
		String id = builder.create(old.name(), record);
		String reason = order.reason() + lostSettings(id, spec);
		if (!reason.equals(order.reason())) {
			// the reason is part of a label, which only a new container can get
			this.local.client().remove(id);
			label = next(old, spec, order, reason);
			label.write(spec);
			id = builder.create(old.name(), record);
		}
		LocalCopies.Local container = run(old, id, record, label, order.forced());
		CopyRecord copy = this.local.record(container, label, CopyRecord.State.RUNNING);
		settleProject(old);
		logger.info("{} of {} is on this host now, because {}", old.name(), old.node(), reason);
		return new Result(copy, !container.hasStatus("created"));
	}

	StartConditions conditions() {
		return new StartConditions(this.local, this.index);
	}

	/**
	 * Describes the settings that the daemon has dropped. Nobody is there to accept a
	 * difference, and the policy wants the container to run, so the failover continues
	 * and adds the difference to its reason.
	 */
	private String lostSettings(String id, ObjectNode spec) {
		EngineClient client = this.local.client();
		try {
			String lost = SpecDiff.ofSpec(spec).find(client.inspect(id));
			return lost.isEmpty() ? "" : ". The Docker engine of " + this.local.self() + " has dropped its " + lost;
		}
		catch (RuntimeException ex) {
			client.remove(id);
			throw ex;
		}
	}

	/**
	 * Checks that the takeover is still right: the old host can come back during the slow
	 * steps.
	 */
	private void check(CopyRecord old) {
		CopyRecord current = this.local.copies().current(old.lineage());
		if (current == null || current.isEnded() || CopyRecord.AGE.compare(current, old) != 0) {
			throw conflict("Another host has taken " + old.name() + " meanwhile, or somebody has removed it");
		}
		Nodes nodes = this.witnesses.nodes();
		checkReplacements(old.lineage());
		if (!old.host().equals(nodes.self()) && nodes.member(old.host()) != null) {
			throw conflict(old.node() + " is back, and keeps " + old.name());
		}
		for (ContainerEntry other : this.index.byName(old.name())) {
			if (!other.node().equals(old.host()) && nodes.member(other.node()) != null && !other.isCloned()
					&& !other.node().equals(nodes.self()) && !this.index.isSuperseded(other)) {
				throw conflict("Another container has the name " + old.name() + " on " + other.node()
						+ ": remove or rename that one");
			}
		}
	}

	/**
	 * Checks that the old copy of a move may start again after a rollback, and gives up
	 * the new copy if its host is lost. No lease keeps the two apart, because the new
	 * copy has another lineage.
	 * @throws EngineException if the new copy runs
	 */
	void checkReplacements(String lineage) {
		CopyRecords copies = this.local.copies();
		for (CopyRecord replacement : copies.living()
			.filter((copy) -> lineage.equals(copy.label().previous()))
			.toList()) {
			if (this.witnesses.nodes().member(replacement.host()) == null) {
				copies.put(replacement.forgotten(copies.now()));
			}
			else if (replacement.runs() && !replacement.host().equals(this.local.self())) {
				throw conflict(replacement.name() + " has moved, and runs on " + replacement.node()
						+ ": remove this old copy");
			}
		}
	}

	private EngineException conflict(String message) {
		return new EngineException(ErrorCode.CONFLICT, this.local.self(), message);
	}

	private FailoverLabel next(CopyRecord old, JsonNode spec, Rescheduler.Order order, String reason) {
		FailoverLabel label = old.label();
		String self = this.local.self().value();
		return new FailoverLabel(label.lineage(), label.generation() + 1, label.policy(),
				(order.forced() && label.needsLease()) ? this.witnesses.forForced() : label.witnesses(),
				this.local.engineId(), new CreateRequest(spec).label(RequestId.LABEL), label.previous(),
				old.node().equals(self) ? null
						: new Relocation(old.node(), self, this.local.copies().now(), reason, false),
				order.minority());
	}

	/**
	 * Creates the networks and volumes, and checks their owners: one of the same name can
	 * belong to somebody else here.
	 */
	private void provide(PortableSpec portable) {
		EngineClient client = this.local.client();
		for (JsonNode network : portable.networks()) {
			this.networks.ensure(new NetworkDetails(network).name(), this.local.self(), network,
					RequestContext.ofNode());
		}
		for (JsonNode volume : portable.volumes()) {
			// the daemon leaves an existing volume as it is
			VolumeDetails own = client.createVolume(volume);
			if (!own.owner().equals(Provenance.ownerOfResource(volume))) {
				throw conflict(
						this.local.self() + " has a volume " + own.name() + " of another owner: remove that one");
			}
			if (!VolumeSupply.spec(own.json()).path("DriverOpts").equals(volume.path("DriverOpts"))) {
				throw conflict(
						this.local.self() + " has a volume " + own.name() + " with other options: remove that one");
			}
		}
	}

	private LocalCopies.Local run(CopyRecord old, String id, CreateRecord record, FailoverLabel label,
			boolean isForced) {
		EngineClient client = this.local.client();
		try {
			CopiedFiles files = InitialFiles.unpack(old.files());
			files.write(id, client);
			new ContainerBuilder(client).complete(id, record, files);
			check(old);
			// claim the container again, because a term that began after the first claim
			// does not cover it
			this.guarded.acquire(label, false);
			if (isForced || conditions().findWait(old, client.inspect(id)) == null) {
				client.start(id);
			}
			LocalCopies.Local container = new LocalCopies.Local(client.inspect(id), label);
			this.guarded.verify(container);
			return container;
		}
		catch (RuntimeException ex) {
			client.remove(id);
			throw ex;
		}
	}

	/**
	 * Whether the whole compose project leaves its home. A project that spans hosts keeps
	 * it, because its containers go to different hosts.
	 */
	private boolean movesProject(CopyRecord old) {
		String project = old.summary().project();
		return !project.isEmpty() && !old.summary().spansHosts()
				&& this.index.all()
					.stream()
					.filter((entry) -> entry.project().equals(project) && entry.home().equals(old.host()))
					.allMatch((entry) -> this.local.copies().find(entry.node(), entry.id()) != null);
	}

	/** The old label can name a home that has an heir by now. */
	private void writeHome(CopyRecord old, ObjectNode labels) {
		ContainerEntry indexed = this.index.on(old.host(), old.id());
		if (movesProject(old)) {
			labels.put(Labels.HOME, this.local.self().value());
		}
		else if (indexed != null) {
			indexed.writeHome(labels);
		}
	}

	/**
	 * Tells the nodes the new home of a project, so that they do not mistake what is left
	 * on the old host for a second project.
	 */
	void settleProject(CopyRecord old) {
		CopyRecord current = this.local.copies().current(old.lineage());
		if (current != null && !old.summary().project().isEmpty()) {
			this.claims.moved(old.summary().project(), current.host(), RequestContext.ofNode());
		}
	}

	/** The new copy, and whether its container was started. */
	record Result(CopyRecord copy, boolean isStarted) {
	}

}
