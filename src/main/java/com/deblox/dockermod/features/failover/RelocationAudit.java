package com.deblox.dockermod.features.failover;

import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.events.RelocatedContainer;
import com.deblox.dockermod.core.events.Relocation;
import com.deblox.dockermod.core.events.RelocationListener;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.observability.Subject;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.http.HttpStatus;

/**
 * Counts the containers with a failover policy that come to this host from other hosts,
 * and writes an audit record for each failover among them. Thread-safe.
 */
final class RelocationAudit implements RelocationListener {

	private static final String OPERATION = "reschedule-container";

	private final NodeName self;

	private final Observations observations;

	private final Counter planned;

	private final Counter unplanned;

	RelocationAudit(NodeName self, Observations observations, MeterRegistry registry) {
		this.self = self;
		this.observations = observations;
		this.planned = counter(true, registry);
		this.unplanned = counter(false, registry);
	}

	private static Counter counter(boolean isPlanned, MeterRegistry registry) {
		return Counter.builder("dockermod.containers.rescheduled")
			.description("Containers with a failover policy that this host took over from another one. `planned` is "
					+ "`true` for a move, and `false` for a failover")
			.tag("planned", Boolean.toString(isPlanned))
			.register(registry);
	}

	@Override
	public void relocated(RelocatedContainer container) {
		if (!container.node().equals(this.self)) {
			return;
		}
		Relocation last = container.relocation();
		if (last.planned()) {
			// the audit log already has the administrator's request
			this.planned.increment();
			return;
		}
		this.unplanned.increment();
		try (RequestObservation record = this.observations.begin(EntryPoint.SCHEDULE, RequestContext.ofNode(),
				EntryPoint.SCHEDULE.label())) {
			record.setOperation(OPERATION, true);
			record.setRequest(() -> OPERATION + " from " + last.from() + ": " + last.reason());
			record.setCreated(List.of(container.id()));
			record.subjects()
				.add(new Subject(Subject.Kind.CONTAINER, container.name(), container.id(),
						container.labels().getOrDefault(Labels.PROJECT, ""),
						container.labels().getOrDefault(Labels.SERVICE, ""), container.image(),
						ProjectName.ownerOfLabel(container.owner()), this.self.value()));
			record.setResponse(this.self, HttpStatus.CREATED.value(), null);
		}
	}

}
