package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.tasks.RunOnce;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.restore.ArchiveTransfer;
import com.deblox.dockermod.features.backups.restore.RestoreForwarder;
import com.deblox.dockermod.features.backups.restore.RestoreProgress;
import com.deblox.dockermod.features.backups.restore.RestoreReceiver;
import com.deblox.dockermod.features.backups.save.BackupMode;
import com.deblox.dockermod.features.backups.save.BackupPlan;
import com.deblox.dockermod.features.backups.save.BackupPlanner;
import com.deblox.dockermod.features.backups.save.BackupSequence;
import com.deblox.dockermod.features.backups.save.HostBackup;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.Moves;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers the requests for the backups and restores of this host, which only nodes send.
 */
public final class BackupFilter implements EngineFilter {

	/** Includes the path of moves, because released nodes ask for plans there. */
	private static final Set<String> OWN = Set.of("POST /host/move/{id}", "POST /host/backup", "POST /host/restore");

	private final NodeName self;

	private final RoleRights rights;

	private final Supplier<BackupPlanner> planner;

	private final Supplier<BackupSequence> sequence;

	private final Supplier<ArchiveTransfer> transfer;

	private final Supplier<RestoreReceiver> receiver;

	/**
	 * It gets its collaborators lazily, because they need the cluster, which needs it.
	 */
	BackupFilter(NodeName self, RoleRights rights, ObjectProvider<BackupPlanner> planner,
			ObjectProvider<BackupSequence> sequence, ObjectProvider<ArchiveTransfer> transfer,
			ObjectProvider<RestoreReceiver> receiver) {
		this.self = self;
		this.rights = rights;
		this.planner = SingletonSupplier.of(planner::getObject);
		this.sequence = SingletonSupplier.of(sequence::getObject);
		this.transfer = SingletonSupplier.of(transfer::getObject);
		this.receiver = SingletonSupplier.of(receiver::getObject);
	}

	@Override
	public boolean concerns(Operation operation) {
		return OWN.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		this.rights.checkAdministration(request.context(), Moves.USE);
		try {
			return new NodeEndpoint(this.self)
				.verb("plan-backup",
						() -> this.planner.get().summarize(plan(request), modeOf(request), request.context()))
				.verb("backup", () -> backup(request))
				.verb("restore", () -> restore(request))
				.otherwise(() -> next.execute(request))
				.answer(request);
		}
		catch (DaemonError ex) {
			throw DataHost.refusedStep(this.self, ex);
		}
	}

	private BackupPlan plan(EngineRequest request) {
		return this.planner.get().plan(orderOf(request));
	}

	private EngineResponse backup(EngineRequest request) {
		String unpacked = request.path().parameter(RestoreOptions.UNPACKED);
		if (unpacked != null) {
			return this.transfer.get().send(unpacked);
		}
		HostBackup archive = this.sequence.get()
			.begin(plan(request), modeOf(request), request.path().parameter("output"), request.context());
		return new EngineResponse(this.self, 200, Map.of("Content-Type", List.of("application/x-tar")), archive,
				new RunOnce(archive::close));
	}

	private EngineResponse restore(EngineRequest request) throws InterruptedException {
		return RestoreProgress.answer(this.self, request, (progress) -> this.receiver.get()
			.run(Objects.requireNonNull(Objects.requireNonNull(request.streaming()).upload()),
					RestoreOptions.of(request), request.flag(RestoreForwarder.ANY_NODE), progress, request.context()));
	}

	private static MoveOrder orderOf(EngineRequest request) {
		return MoveOrder
			.readBackup(JsonMapper.shared().readTree(Objects.requireNonNullElse(request.body(), new byte[0])));
	}

	private static BackupMode modeOf(EngineRequest request) {
		return BackupMode.of(request.flag("live"), request.flag("stop"));
	}

}
