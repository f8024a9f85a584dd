package com.deblox.dockermod.core.projects;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.PruneFilter;
import com.deblox.dockermod.core.holds.Holds;

/**
 * Prunes this host's containers, but spares the replicas of deployed projects, and those
 * that a change holds. A deploy, an update, a backup and a restore each stop containers
 * that they will start again, and without these, the next prune of volumes would take
 * their data. If this host has such a container, the node removes the others one by one.
 */
public final class ContainerPruneFilter implements EngineFilter {

	private static final List<String> STOPPED = List.of("created", "exited", "dead");

	private final NodeName self;

	private final ProjectDirectory directory;

	private final Holds holds;

	private final Clock clock;

	ContainerPruneFilter(NodeName self, ProjectDirectory directory, Holds holds, Clock clock) {
		this.directory = directory;
		this.self = self;
		this.holds = holds;
		this.clock = clock;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/prune");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		EngineClient client = EngineClient.of(next, request.context(), request::deadline).onRefusal(Refusal.BROKE_OFF);
		List<ContainerSummary> all = client.list();
		Predicate<ContainerView> isDeployed = this.directory.deployedReplicas();
		// a running one counts, because it can stop during the prune
		if (all.stream().noneMatch((row) -> isDeployed.test(row) || isHeld(row))) {
			return next.execute(request);
		}
		PruneFilter filter = PruneFilter.of(request, this.clock.instant());
		return remove(all.stream()
			.filter((row) -> STOPPED.contains(row.status()) && !isDeployed.test(row)
					&& filter.accepts(row.labels(), Instant.ofEpochSecond(row.created())))
			.toList(), client);
	}

	private boolean isHeld(ContainerSummary container) {
		return this.holds.isChanging(this.self, container);
	}

	/** Docker refuses to remove a container that has started meanwhile. */
	private EngineResponse remove(List<ContainerSummary> stopped, EngineClient client) {
		List<String> removed = new ArrayList<>();
		long reclaimed = 0;
		for (ContainerSummary row : stopped) {
			if (isHeld(row)) {
				continue;
			}
			long size = client.getOrMissing(DockerPath.of("containers", row.id(), "json").with("size", true))
				.path("SizeRw")
				.asLong(0);
			try (EngineResponse response = client.open("DELETE", DockerPath.of("containers", row.id()), null)) {
				if (!response.isError()) {
					removed.add(row.id());
					reclaimed += Math.max(size, 0);
				}
			}
		}
		return EngineResponse.json(this.self, Map.of("ContainersDeleted", removed, "SpaceReclaimed", reclaimed));
	}

}
