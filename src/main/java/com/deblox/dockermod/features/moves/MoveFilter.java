package com.deblox.dockermod.features.moves;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.OrphanProcesses;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers the requests for the moves of this host, which only nodes send. It also keeps
 * others from starting or changing the old containers of a move.
 */
public final class MoveFilter implements EngineFilter {

	private static final Set<String> CHANGES = Set.of("POST /containers/{id}/start", "POST /containers/{id}/restart",
			"POST /containers/{id}/rename", "POST /containers/{id}/update", "POST /containers/{id}/recreate",
			"POST /containers/{id}/pause", "DELETE /containers/{id}");

	private static final String OWN = "POST /host/move/{id}";

	private final NodeName self;

	private final RoleRights rights;

	/** The filter gets these lazily, because they need the cluster, which needs it. */
	private final Supplier<Services> services;

	MoveFilter(NodeName self, RoleRights rights, Supplier<Services> services) {
		this.self = self;
		this.rights = rights;
		this.services = services;
	}

	@Override
	public boolean concerns(Operation operation) {
		return OWN.equals(operation.name()) || CHANGES.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (CHANGES.contains(request.operation().name())) {
			MoveJournal journal = findFrozen(request);
			return (journal == null) ? next.execute(request) : refuse(journal, request.caller());
		}
		try {
			this.rights.checkAdministration(request.context(), Moves.USE);
			return answer(request, this.services.get());
		}
		catch (DaemonError ex) {
			throw DataHost.refusedStep(this.self, ex);
		}
	}

	private @Nullable MoveJournal findFrozen(EngineRequest request) {
		this.services.get().recovery().awaitResumed();
		return this.services.get()
			.moves()
			.running()
			.stream()
			.map(Move::frozen)
			.filter((journal) -> journal != null && !journal.request().equals(request.id().value()))
			.filter((journal) -> journal.hasMember(request.path().containerReference()))
			.findFirst()
			.orElse(null);
	}

	private EngineResponse refuse(MoveJournal journal, Caller caller) {
		String subject = caller.isAdmin() ? journal.subject().name() : "A project";
		return EngineResponse.error(this.self, ErrorCode.CONFLICT.status(), subject + " is moving from " + this.self
				+ " to " + journal.target() + ": wait for the end of the move");
	}

	private EngineResponse answer(EngineRequest request, Services services) {
		JsonNode body = JsonMapper.shared().readTree(Objects.requireNonNullElse(request.body(), new byte[0]));
		LocalMoves moves = services.moves();
		ToolContainers tools = services.toolContainers();
		return new NodeEndpoint(this.self).verb("preview", () -> moves.preview(MoveOrder.read(body), request.caller()))
			.verb("start", () -> moves.start(MoveOrder.read(body), request.context()))
			.verb("list", moves::list)
			.verb(PortAddresses.VERB, () -> PortAddresses.findMissing(body))
			.verb("cancel", () -> moves.cancel(body.path("id").asString(""), request.caller()))
			.verb("tools", () -> Map.of("Id", tools.tools()))
			.verb(OrphanProcesses.VERB, () -> {
				tools.killOrphans(DockerFormat.texts(body.path("ids")));
				return Map.of();
			})
			.verb("survey", () -> tools.survey(JsonMapper.shared().treeToValue(body, DiskSurvey.Question.class)))
			.answer(request);
	}

	/** The services that the filter needs. */
	record Services(LocalMoves moves, ToolContainers toolContainers, MoveRecovery recovery) {
	}

}
