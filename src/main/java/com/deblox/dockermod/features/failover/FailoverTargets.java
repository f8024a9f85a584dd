package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.placement.Assignments;
import com.deblox.dockermod.core.placement.ContainerNeeds;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Placement;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks the placement for the hosts to which a container can fail over. Its volumes and
 * networks do not count, because each host can have them. A host without a working path
 * comes last.
 */
record FailoverTargets(Placement placement) {

	private static final List<String> ON_EACH_HOST = List.of("Binds", "Mounts", "NetworkMode");

	private static final List<String> RULES = Stream
		.concat(ContainerNeeds.RULES.stream(), Stream.of(ReschedulePolicy.LABEL))
		.toList();

	/** Returns the hosts, the best one first. */
	List<NodeName> preview(CopyRecord copy) {
		try (Assignments assignments = this.placement.preview(order(copy, false))) {
			return ContainerNeeds.candidates(assignments);
		}
	}

	/**
	 * Reserves capacity for a container. If no host meets its affinities, this method
	 * drops them, because they can name a container of the lost host.
	 * @throws EngineException if no host can take it
	 */
	Reservation reserve(CopyRecord copy) {
		try {
			return new Reservation(this.placement.assign(order(copy, true)));
		}
		catch (EngineException ex) {
			return new Reservation(this.placement.assign(order(copy, false)));
		}
	}

	private CreateOrder order(CopyRecord copy, boolean withAffinities) {
		PortableSpec portable = PortableSpec.of(copy);
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		spec.set("HostConfig", portable.spec().withObjectProperty("HostConfig").remove(ON_EACH_HOST));
		ObjectNode labels = portable.spec().withObjectProperty("Labels").retain(RULES);
		spec.set("Labels", withAffinities ? labels : labels.without(ContainerNeeds.AFFINITIES));
		this.placement.findCutOff(portable.networks().stream().map((one) -> new NetworkDetails(one).name()).toList())
			.keySet()
			.forEach((host) -> spec.withArrayProperty("Env").add("constraint:node!=~" + host));
		return new ContainerNeeds(spec, portable.platform()).order(copy.node(), null, RequestContext.ofNode());
	}

	/**
	 * Capacity that is reserved for a container until this is closed.
	 */
	record Reservation(Assignments assignments) implements AutoCloseable {

		/** Returns the hosts, the best one first. Throws if all are full. */
		List<NodeName> nodes() {
			if (this.assignments.nodes().isEmpty()) {
				throw this.assignments.noNode();
			}
			return ContainerNeeds.candidates(this.assignments);
		}

		@Override
		public void close() {
			this.assignments.nodes().forEach(this.assignments::done);
			this.assignments.close();
		}

	}

}
