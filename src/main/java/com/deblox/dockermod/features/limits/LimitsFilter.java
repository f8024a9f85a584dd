package com.deblox.dockermod.features.limits;

import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.ContainerOwners;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Enforces the limits of the owner on the requests of users, and on the starts in the
 * nodes' own work: updates, moves, backups, failovers and their repairs. It comes after
 * the rights check, so a user's spec has its owner, and a user's path has the full id. A
 * create counts against the number of containers. A start counts against memory, CPUs and
 * ports.
 */
public final class LimitsFilter implements EngineFilter {

	private static final String CREATE = "POST /containers/create";

	private static final Map<String, Limit> CREATES = Map.of(CREATE, Limit.CONTAINERS, "POST /networks/create",
			Limit.NETWORKS, "POST /volumes/create", Limit.VOLUMES);

	private static final String STOP = "POST /containers/{id}/stop";

	private static final Set<String> STARTS = Set.of("POST /containers/{id}/start", "POST /containers/{id}/restart");

	/** The wait for another change of the container: a restart waits for it to stop. */
	private static final Duration BEHIND_CHANGE = Duration.ofSeconds(30);

	/** The node's own work can hold a lock for which that change waits. */
	private static final Duration BEHIND_CHANGE_AT_WORK = Duration.ofSeconds(2);

	private static final Set<String> CHANGES = Set.of("POST /containers/{id}/start", "POST /containers/{id}/restart",
			"POST /containers/{id}/update", "POST /containers/{id}/rename");

	private final NodeName self;

	private final Limits limits;

	private final ClusterUsage usage;

	private final LimitAdmission admission;

	private final DaemonUsageReader daemon;

	private final ContainerOwners owners;

	LimitsFilter(NodeName self, Limits limits, ClusterUsage usage, LimitAdmission admission, DaemonUsageReader daemon,
			ContainerOwners owners) {
		this.self = self;
		this.limits = limits;
		this.usage = usage;
		this.admission = admission;
		this.daemon = daemon;
		this.owners = owners;
	}

	@Override
	public boolean concerns(Operation operation) {
		return CREATES.containsKey(operation.name()) || CHANGES.contains(operation.name())
				|| operation.name().equals(STOP);
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		String operation = request.operation().name();
		// a failover stops a container only if it has lost the right to run
		if (operation.equals(STOP) ? request.caller().equals(Caller.NODE)
				: request.caller().isNode() && STARTS.contains(operation)) {
			return work(request, next);
		}
		if (operation.equals(STOP)) {
			this.admission.cancelReservation(request.path().containerReference());
			return next.execute(request);
		}
		if (request.caller().isAdmin()) {
			return next.execute(request);
		}
		Limit kind = CREATES.get(operation);
		if (kind == null) {
			return change(request, next);
		}
		ObjectNode spec = read(request);
		String owner = Provenance.ownerOfResource(spec);
		if (kind == Limit.CONTAINERS) {
			return create(request, spec, next);
		}
		String name = DockerObject.of(spec).exactName();
		String known = name.isEmpty() ? unnamed() : name;
		return admit(new ResourceUse(owner, kind, known, known, this.self, null), () -> next.execute(request));
	}

	/**
	 * A node stops a container only for a while, so the container keeps its room.
	 * Otherwise, its owner could use the room, and the next start would need it again.
	 */
	private EngineResponse work(EngineRequest request, Engine next) {
		ContainerDetails container = this.limits.countsAnybody()
				? this.daemon.inspect(request.path().containerReference())
				: new ContainerDetails(MissingNode.getInstance());
		String owner = container.owner();
		if (owner.isEmpty() || !this.limits.counts(owner)) {
			return next.execute(request);
		}
		if (request.operation().name().equals(STOP)) {
			if (container.isRunning()) {
				this.admission.reserve(useOf(owner, container, true), container);
			}
			return next.execute(request);
		}
		String id = container.id();
		AtomicBoolean isAdmitted = new AtomicBoolean();
		try {
			return this.admission.alone(id, BEHIND_CHANGE_AT_WORK,
					() -> admit(useOf(owner, this.daemon.inspect(id), true), () -> {
						isAdmitted.set(true);
						return next.execute(request);
					}));
		}
		catch (EngineException ex) {
			if (isAdmitted.get() || !List.of(ErrorCode.FORBIDDEN, ErrorCode.CONFLICT).contains(ex.errorCode())) {
				throw ex;
			}
			// like a refusal of the daemon, after which the work rolls back or goes on
			return EngineResponse.error(this.self, ex.errorCode().status(), ex.getMessage());
		}
	}

	private EngineResponse create(EngineRequest request, ObjectNode spec, Engine next) {
		String owner = Provenance.ownerOfResource(spec);
		List<String> warnings = new ContainerLimits(this.usage.limitsOf(owner))
			.applyToNew(spec.withObjectProperty("HostConfig"), this.daemon::logDriver);
		String id = unnamed();
		EngineResponse response = admit(
				new ResourceUse(owner, Limit.CONTAINERS, id,
						Objects.requireNonNullElse(request.path().parameter("name"), id), this.self, null),
				() -> next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec))));
		return DockerFormat.withWarnings(response, warnings);
	}

	/**
	 * Changes of one container run one at a time, since each is admitted based on the
	 * state before it.
	 */
	private EngineResponse change(EngineRequest request, Engine next) {
		String id = request.path().containerReference();
		String owner = this.owners.ownerOf(id);
		if (owner == null || !this.limits.counts(owner)) {
			return next.execute(request);
		}
		return this.admission.alone(id, BEHIND_CHANGE, () -> {
			ContainerDetails container = this.daemon.inspect(id);
			if (!container.json().isObject()) {
				return next.execute(request);
			}
			return switch (request.path().segments().getLast()) {
				case "update" -> update(owner, container, request, next);
				case "rename" -> rename(owner, container, request, next);
				default -> start(owner, container, request, next);
			};
		});
	}

	/**
	 * A replacement counts as one with the container it replaces only by its name, so a
	 * rename must be admitted, too.
	 */
	private EngineResponse rename(String owner, ContainerDetails container, EngineRequest request, Engine next) {
		container.json().asObject().put("Name", request.path().parameter("name"));
		return admit(useOf(owner, container, container.isRunning()), () -> next.execute(request));
	}

	private EngineResponse update(String owner, ContainerDetails container, EngineRequest request, Engine next) {
		ObjectNode update = read(request);
		new ContainerLimits(this.usage.limitsOf(owner)).applyUpdate(update, container.json().asObject());
		return admit(useOf(owner, container, container.isRunning()),
				() -> next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(update))));
	}

	private EngineResponse start(String owner, ContainerDetails container, EngineRequest request, Engine next) {
		try {
			return admit(useOf(owner, container, true), () -> next.execute(request));
		}
		catch (EngineException ex) {
			if (!ex.errorCode().mayHaveHappened()) {
				removeIfAutomatic(container, request, next);
			}
			throw ex;
		}
	}

	private ResourceUse useOf(String owner, ContainerDetails container, boolean runs) {
		return new ResourceUse(owner, Limit.CONTAINERS, container.id(),
				DockerFormat.withoutSlash(container.exactName()), this.self,
				runs ? ResourceUse.Size.of(container) : null);
	}

	/**
	 * A daemon removes the container of {@code docker run --rm} if it does not start, and
	 * the docker command waits for that.
	 */
	private static void removeIfAutomatic(ContainerDetails container, EngineRequest request, Engine next) {
		if (container.hasAutoRemove() && container.status().equals("created")) {
			next.execute(EngineRequest.of("DELETE", DockerPath.of("containers", container.id()).with("v", "1"),
					request.context(), request.deadline()))
				.close();
		}
	}

	private EngineResponse admit(ResourceUse wanted, Supplier<EngineResponse> request) {
		return this.limits.counts(wanted.owner()) ? this.admission.admit(wanted, request) : request.get();
	}

	/** A placeholder for a name that the daemon will choose. */
	private static String unnamed() {
		return "new-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
	}

	/** The rights check has rewritten the body, so it is an object. */
	private static ObjectNode read(EngineRequest request) {
		return (ObjectNode) JsonMapper.shared().readTree(Objects.requireNonNull(request.body()));
	}

}
