package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import com.deblox.dockermod.base.bytes.BytePattern;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Enforces the failover policies of this host's containers: it labels new ones, lets only
 * the current copy start, and records each change before the client gets the response. It
 * also handles the takeover orders of other nodes.
 */
public final class FailoverFilter implements EngineFilter {

	static final String ADOPT = "adopt";

	static final String WAITS = "waits";

	private static final String CREATE = "POST /containers/create";

	private static final String OWN = "POST /host/restarts/{id}";

	private static final Set<String> STARTS = Set.of("POST /containers/{id}/start", "POST /containers/{id}/restart");

	private static final Set<String> STOPS = Set.of("POST /containers/{id}/stop", "POST /containers/{id}/kill",
			"DELETE /containers/{id}");

	private static final Set<String> OTHERS = Set.of(CREATE, OWN, "POST /containers/{id}/rename",
			"POST /containers/{id}/update");

	private static final BytePattern LABEL = new BytePattern('"' + Labels.FAILOVER + '"');

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private final CopyRecords copies;

	/**
	 * Resolved lazily: the services use the engine of this host, which uses this filter.
	 */
	private final Supplier<Services> services;

	FailoverFilter(CopyRecords copies, Supplier<Services> services) {
		this.copies = copies;
		this.services = services;
	}

	/** Creates a request to this filter on another node. */
	static EngineRequest request(String verb, Object body, Duration time) {
		return EngineRequest
			.of("POST", DockerPath.of("host", "restarts", verb), RequestContext.ofNode(), Deadline.in(time))
			.withBody(JsonMapper.shared().writeValueAsBytes(body));
	}

	@Override
	public boolean concerns(Operation operation) {
		return STARTS.contains(operation.name()) || STOPS.contains(operation.name())
				|| OTHERS.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (request.caller().equals(LocalCopies.RECONCILER)) {
			return next.execute(request);
		}
		try {
			return switch (request.operation().name()) {
				case OWN -> answer(request, this.services.get());
				case CREATE -> create(request, next);
				default -> this.copies.ownLineages().isEmpty() ? next.execute(request)
						: change(request, next, this.services.get());
			};
		}
		catch (DaemonError ex) {
			return EngineResponse.error(this.services.get().local().self(), ex.status(), ex.getMessage());
		}
	}

	private EngineResponse create(EngineRequest request, Engine next) {
		byte[] body = request.body();
		if (body == null || LABEL.find(body, 0, body.length) < 0
				|| !(DockerFormat.readLeniently(body) instanceof ObjectNode spec)) {
			return next.execute(request);
		}
		CreateRequest sent = new CreateRequest(spec);
		ReschedulePolicy policy = ReschedulePolicy.of(sent.labels());
		if (policy == null) {
			// an update has removed the policy
			spec.withObjectProperty("Labels").remove(List.of(Labels.FAILOVER, Labels.LINEAGE));
			return next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
		}
		Services services = this.services.get();
		FailoverLabel label = services.admission()
			.admit(spec, policy, services.local().client().image(sent.image()), request);
		try (LineageLocks.Lock _ = services.locks().share(label.lineage())) {
			services.guarded().acquire(label, this.copies.own(label.lineage()) == null);
			NodeResponse.Answered created = NodeResponse.Answered
				.of(next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec))));
			String id = created.createdId();
			if (id != null && !Provenance.ownerOf(spec).isEmpty()) {
				services.admission().confirm(id);
			}
			return created.toResponse();
		}
		finally {
			services.trigger().reconcileNow(label.lineage());
		}
	}

	private EngineResponse change(EngineRequest request, Engine next, Services services) {
		LocalCopies.Local container = services.local().find(request.path().containerReference());
		if (container == null) {
			return next.execute(request);
		}
		String lineage = container.label().lineage();
		try (LineageLocks.Lock _ = services.locks().share(lineage)) {
			if (STARTS.contains(request.operation().name())) {
				return start(container, () -> next.execute(request), services);
			}
			EngineResponse response = next.execute(request);
			if (STOPS.contains(request.operation().name()) && !response.isError()) {
				services.reconciler().stoppedByCaller(container.id());
			}
			return response;
		}
		finally {
			services.trigger().reconcileNow(lineage);
		}
	}

	private EngineResponse start(LocalCopies.Local container, Supplier<EngineResponse> start, Services services) {
		CopyRecord current = this.copies.current(container.label().lineage());
		if (current != null && !current.host().equals(services.local().self())) {
			throw new DaemonError(ErrorCode.CONFLICT.status(), "This copy of " + container.name()
					+ " is outdated, and its node is about to remove it: use the name instead of the id");
		}
		services.takeover().checkReplacements(container.label().lineage());
		services.admission().keepFiles(container);
		services.guarded().acquire(container.label(), false);
		EngineResponse response = start.get();
		try {
			services.guarded().verify(container);
			return response;
		}
		catch (RuntimeException ex) {
			response.close();
			throw ex;
		}
	}

	private EngineResponse answer(EngineRequest request, Services services) {
		return new NodeEndpoint(services.local().self())
			.verb(ADOPT,
					() -> takeOver(JsonMapper.shared().readValue(request.body(), Rescheduler.Order.class), services))
			.otherwise(() -> services.pending().all())
			.answer(request);
	}

	private Map<String, String> takeOver(Rescheduler.Order order, Services services) {
		try (LineageLocks.Lock _ = services.locks().lock(order.lineage(), PATIENCE)) {
			CopyRecord old = this.copies.current(order.lineage());
			if (old == null || old.isEnded() || !old.node().equals(order.from())) {
				throw new DaemonError(ErrorCode.CONFLICT.status(), "The container is no longer on " + order.from());
			}
			return Map.of("Id", services.reconciler().takeOver(old, order).id());
		}
		finally {
			services.trigger().reconcileNow(order.lineage());
		}
	}

	/** The beans that the filter resolves lazily. */
	record Services(LocalCopies local, FailoverAdmission admission, GuardedCopies guarded, Takeover takeover,
			CopyReconciler reconciler, ReconcileTrigger trigger, LineageLocks locks, PendingReasons pending) {
	}

}
