package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.tasks.RunOnce;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.Projects;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.Moves;
import com.deblox.dockermod.features.secrets.SecretStore;
import com.deblox.dockermod.features.snapshots.Snapshots;
import com.deblox.dockermod.server.security.RoleRights;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers the requests for the backups and restores of this host, which only nodes send.
 */
public final class BackupFilter implements EngineFilter {

	/** Includes the path of moves, because released nodes ask for plans there. */
	private static final Set<String> OWN = Set.of("POST /host/move/{id}", "POST /host/backup", "POST /host/restore");

	private final NodeName self;

	private final RoleRights rights;

	/** The filter gets these lazily, because they need the cluster, which needs it. */
	private final Supplier<Services> services;

	BackupFilter(NodeName self, RoleRights rights, Supplier<Services> services) {
		this.self = self;
		this.rights = rights;
		this.services = services;
	}

	@Override
	public boolean concerns(Operation operation) {
		return OWN.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		this.rights.checkAdministration(request.context(), Moves.USE);
		try {
			return new NodeEndpoint(this.self).verb("plan-backup", () -> planBackup(request))
				.verb("backup", () -> backup(request))
				.verb("restore", () -> restore(request))
				.otherwise(() -> next.execute(request))
				.answer(request);
		}
		catch (DaemonError ex) {
			throw DataHost.refusedStep(this.self, ex);
		}
	}

	private BackupPlan.Summary planBackup(EngineRequest request) {
		Services services = this.services.get();
		DataHost host = services.self();
		BackupPlan plan = services.plan(request);
		List<ContainerDetails> toStop = plan.writers(host).toStop(modeOf(request));
		List<HoldScope> held = (modeOf(request) == BackupMode.STOP) ? plan.scopes(services.scopes(), toStop)
				: List.of();
		services.holds().checkFree(ProjectChange.of(ProjectChange.Kind.BACKUP, request.context(), held));
		if (!plan.dumps().isEmpty()) {
			// the database can have only a part of its dump
			services.holds()
				.checkFreeOf(ProjectChange.Kind.RESTORE, ProjectChange.of(ProjectChange.Kind.BACKUP, request.context(),
						plan.scopes(services.scopes(), List.of())));
		}
		return plan.summary(host, services.placement()::isShared, services.images(), services.catalog(), toStop, held);
	}

	private EngineResponse backup(EngineRequest request) {
		String unpacked = request.path().parameter(UnpackedBackups.VOLUME);
		if (unpacked != null) {
			return this.services.get().unpacked().send(unpacked);
		}
		BackupPlan plan = this.services.get().plan(request);
		// a node that asks for dumps has checked this itself
		if (plan.mounts().isEmpty() && !request.flag(BackupTrailer.DUMPS)) {
			throw HostBackup.isEmpty(plan.selection().order().name(), plan.errors());
		}
		HostBackup archive = HostBackup.begin(this.services.get(), plan, modeOf(request),
				request.path().parameter("output"), request.context());
		return new EngineResponse(this.self, 200, Map.of("Content-Type", List.of("application/x-tar")), archive,
				new RunOnce(archive::close));
	}

	private EngineResponse restore(EngineRequest request) throws InterruptedException {
		return RestoreProgress.answer(this.self, request,
				(progress) -> new HostRestore(this.services.get()).run(
						Objects.requireNonNull(Objects.requireNonNull(request.streaming()).upload()),
						RestoreSelection.of(request), request.flag(Restores.ANY_NODE), progress, request.context()));
	}

	private static MoveOrder orderOf(EngineRequest request) {
		return MoveOrder
			.readBackup(JsonMapper.shared().readTree(Objects.requireNonNullElse(request.body(), new byte[0])));
	}

	private static BackupMode modeOf(EngineRequest request) {
		return BackupMode.of(request.flag("live"), request.flag("stop"));
	}

	/** The services that the filter needs. */
	record Services(DataHosts hosts, PlacementProperties placement, ResourceIndex resources,
			ToolContainers toolContainers, Projects projects, ProjectCatalog catalog, ProjectBackups projectBackups,
			BackupImages images, Holds holds, HoldScopes scopes, BackupJournals journals, Snapshots snapshots,
			SecretStore secrets, BackupProperties properties, RestoreCheck restoreCheck, ExpectedData expected,
			UnpackedBackups unpacked, FileHosts fileHosts) {

		/** An older node asks for no dumps, because it would not list them all. */
		BackupPlan plan(EngineRequest request) {
			return BackupPlan.of(self(), orderOf(request), request.flag(BackupTrailer.DUMPS), this.projects,
					this.catalog);
		}

		DataHost self() {
			return this.hosts.self(RequestContext.ofNode());
		}

	}

}
