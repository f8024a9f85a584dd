package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.UUID;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.events.Relocation;
import com.deblox.dockermod.core.placement.PlacementProperties;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks and labels a new container that has a failover policy.
 *
 * @param placement knows the folders and volumes that hosts share
 */
record FailoverAdmission(LocalCopies local, GuardedCopies guarded, WitnessSelector witnesses,
		PlacementProperties placement) {

	/**
	 * Checks a create spec, and writes the failover label into it. The labels that the
	 * client sends cannot affect another user's container.
	 * @param image the image, as inspected
	 * @throws EngineException if the container is refused
	 */
	FailoverLabel admit(ObjectNode spec, ReschedulePolicy policy, ImageDetails image, EngineRequest request) {
		new PortabilityCheck(this.placement, (path) -> this.local.client().executeIfFound("GET", path)).check(spec,
				image);
		JsonNode labels = new CreateRequest(spec).labels();
		String owner = Provenance.ownerOf(spec);
		this.local.copies().checkRoom(owner);
		CopyRecord named = this.local.copies().current(labels.path(Labels.LINEAGE).asString(""));
		// compare the owners and not the callers, because an administrator who updates a
		// user's container also sends that user's labels
		CopyRecord earlier = (named != null && named.owner().equals(owner)) ? named : null;
		String id = labels.path(RequestId.LABEL).asString(request.id().value());
		FailoverLabel label = (earlier != null && isUpdate(earlier, policy, request))
				? earlier.label().createdBy(id).on(this.local.engineId())
				: begin(policy, request.caller().isAdmin() ? earlier : null, id);
		if (label.needsLease()) {
			this.guarded.confine(spec);
		}
		label.write(spec);
		return label;
	}

	/**
	 * Whether the request creates the replacement in an update. Only an update may use
	 * this temporary name.
	 */
	private boolean isUpdate(CopyRecord earlier, ReschedulePolicy policy, EngineRequest request) {
		return !earlier.isEnded() && earlier.host().equals(this.local.self()) && earlier.label().policy() == policy
				&& TemporaryName.NEW.of(earlier.name()).equals(request.path().parameter("name"));
	}

	private FailoverLabel begin(ReschedulePolicy policy, @Nullable CopyRecord earlier, String request) {
		CopyRecords copies = this.local.copies();
		String self = this.local.self().value();
		return new FailoverLabel(UUID.randomUUID().toString().replace("-", ""), 0, policy,
				(policy == ReschedulePolicy.EXCLUSIVE) ? this.witnesses.forNew() : List.of(), this.local.engineId(),
				request, (earlier != null) ? earlier.lineage() : null,
				(earlier != null && !earlier.node().equals(self))
						? new Relocation(earlier.node(), self, copies.now(), "an administrator moved it", true) : null,
				false);
	}

	/**
	 * Removes and refuses a new container if this host cannot verify its failover label,
	 * because the node would ignore the label as forged.
	 */
	void confirm(String id) {
		ContainerDetails container = this.local.client().find(id);
		if (container != null && this.local.labelOf(container) == null) {
			this.local.client().removeWithVolumes(id);
			throw PortabilityCheck.refusal(
					this.local.self() + " has no record of its create, and cannot read its image",
					"let an administrator run 'dockermod doctor', or pull the image again");
		}
	}

	/**
	 * Stores the files that the client has copied into a container before its first
	 * start.
	 */
	void keepFiles(LocalCopies.Local container) {
		CopyRecord own = this.local.copies().own(container.label().lineage());
		if (own != null && own.id().equals(container.id()) && container.hasStatus("created")
				&& container.label().previous() == null) {
			String files = InitialFiles.read(container.details(), this.local.client());
			if (!files.isEmpty()) {
				this.local.copies().checkRoom(own.owner());
				this.local.copies().put(own.withFiles(files));
			}
		}
	}

}
